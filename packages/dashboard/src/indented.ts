const stringOrNumber = /"(?:[^"\\]|\\.)*"|-?\d[\d.eE+-]*/g
const markedString = /"([sn])((?:[^"\\]|\\.)*)"/g

/**
 * Indents a JSON text, and returns any other text as it is. JavaScript would round a large id or an exact decimal, so each number passes
 * through `JSON.parse` as a string that begins with n. Real strings begin with s meanwhile.
 */
export function indented(text: string): string {
  try {
    JSON.parse(text)
    const marked = text.replace(stringOrNumber, (token) =>
      token.startsWith('"') ? `"s${token.slice(1)}` : `"n${token}"`,
    )
    return JSON.stringify(JSON.parse(marked), undefined, 2).replace(markedString, (_, mark: string, content: string) =>
      mark === 'n' ? content : `"${content}"`,
    )
  } catch {
    return text
  }
}

const json = JSON as JSON & { rawJSON(text: string): unknown }

/** Indents a JSON text, and returns any other text as it is. Numbers keep their digits, because JavaScript would round a large id or an exact decimal. */
export function indented(text: string): string {
  try {
    const value: unknown = JSON.parse(text, (_, each: unknown, { source = '' }: { readonly source?: string } = {}) =>
      typeof each === 'number' ? json.rawJSON(source) : each,
    )
    return JSON.stringify(value, undefined, 2)
  } catch {
    return text
  }
}

import { syntaxErrorAt } from './json-syntax.ts'

/** The members of a JSON object, each as its own text: `JSON.parse` would round long numbers. Empty for any other text. */
export function membersOf(json: string): Map<string, string> {
  const members = new Map<string, string>()
  if (!json.trimStart().startsWith('{') || syntaxErrorAt(json) !== undefined) return members
  let [depth, start, colon] = [0, json.indexOf('{') + 1, 0]
  for (let at = start, isInString = false; depth >= 0; at++) {
    const character = json.charAt(at)
    if (character === '\\') at += 1
    if (character === '"') isInString = !isInString
    if (isInString) continue
    if (depth === 0 && character === ':') colon = at
    if (depth === 0 && ',}'.includes(character) && colon > start) {
      members.set(unquoted(json.slice(start, colon).trim()), json.slice(colon + 1, at).trim())
      start = at + 1
    }
    depth += Number('{['.includes(character)) - Number('}]'.includes(character))
  }
  return members
}

/** The value of a JSON string. Other text stays as it is. */
export function unquoted(json: string): string {
  return json.startsWith('"') && syntaxErrorAt(json) === undefined ? (JSON.parse(json) as string) : json
}

const space = /[ \t\n\r]*/y
const literal = /true|false|null|-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?/y
/** A run of characters that need no escape, or one escape. A pattern for a whole string overflows the stack on a long one. */
const stringPart = /[ !#-[\]-\uffff]+|\\["\\/bfnrt]|\\u[\da-fA-F]{4}/y

type Expected = 'value' | 'name' | ':' | ','

/**
 * Returns the position of the first token that makes a text invalid JSON, or undefined if it is valid. Unlike `JSON.parse`, it
 * builds no values: 30 MB of empty objects would exhaust a heap of 256 MB.
 */
export function syntaxErrorAt(json: string): number | undefined {
  /** For each depth, 1 if an object is open there, and 0 for an array. */
  const isObject = new Uint8Array(json.length + 1)
  let [at, depth, mayClose] = [endOf(space, json, 0), 0, false]
  let expected: Expected = 'value'
  while (depth > 0 || expected === 'value') {
    const character = json.charAt(at)
    const opens: boolean = expected === 'value' && (character === '{' || character === '[')
    let end = at + 1
    if (opens) {
      isObject[++depth] = Number(character === '{')
      expected = character === '{' ? 'name' : 'value'
    } else if (mayClose && character === (isObject[depth] === 1 ? '}' : ']')) {
      depth -= 1
      expected = ','
    } else {
      end = endOfToken(expected, json, at)
      if (end === at) return at
      expected = expected === ',' && isObject[depth] === 1 ? 'name' : after[expected]
    }
    mayClose = opens || expected === ','
    at = endOf(space, json, end)
  }
  return at === json.length ? undefined : at
}

const after: Readonly<Record<Expected, Expected>> = { name: ':', ':': 'value', value: ',', ',': 'value' }

/** Returns where the expected token ends, or `start` if the text has something else there. */
function endOfToken(expected: Expected, json: string, start: number): number {
  if (expected === ':' || expected === ',') return json[start] === expected ? start + 1 : start
  if (json[start] !== '"') return expected === 'value' ? endOf(literal, json, start) : start
  let at = start + 1
  while (json[at] !== '"') {
    const end = endOf(stringPart, json, at)
    if (end === at) return start
    at = end
  }
  return at + 1
}

function endOf(pattern: RegExp, text: string, start: number): number {
  pattern.lastIndex = start
  return pattern.test(text) ? pattern.lastIndex : start
}

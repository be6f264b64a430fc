/** A map that keeps at least the 50,000 entries that were set last, and at most twice as many. */
export interface Recent<Value> {
  get(name: string): Value | undefined
  set(name: string, value: Value): void
}

const generation = 50_000

export function createRecent<Value>(): Recent<Value> {
  let young = new Map<string, Value>()
  let old = young
  return {
    get: (name) => young.get(name) ?? old.get(name),
    set(name, value) {
      if (young.size >= generation) [old, young] = [young, new Map<string, Value>()]
      young.set(name, value)
    },
  }
}

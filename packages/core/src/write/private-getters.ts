const comments = /\/\*.*?\*\/|\/\/[^\n]*/gs

/** For an old target, TypeScript, esbuild, SWC and Babel each turn `this.#cents` into a call, such as `__privateGet(this, _cents)`. */
const returnsPrivateField =
  /^[^{]*\{\s*return (this\.#[\p{ID_Continue}$]+|[\w$.]*private_?(field_?)?get\d?\([^()]*\));?\s*\}$/iu

/** This is module state, because a payload can have thousands of objects of one class, whose source is slow to read. */
const byPrototype = new WeakMap<object, readonly string[]>()

/**
 * Returns the names of the inherited getters that do nothing but return a private field, which only their source shows. Other getters
 * compute their value or fill a cache, and nobody expects those values in a payload.
 */
export function privateGettersOf(value: object): readonly string[] {
  const prototype = Object.getPrototypeOf(value) as object | null
  if (prototype === null) return []
  return byPrototype.getOrInsertComputed(prototype, () => [
    ...Object.entries(Object.getOwnPropertyDescriptors(prototype))
      .filter(([, member]) => returnsPrivateField.test(String(Reflect.get(member, 'get')).replaceAll(comments, '')))
      .map(([name]) => name),
    ...privateGettersOf(prototype),
  ])
}

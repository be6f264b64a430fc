/** What a program can rely on: a value for each name, such as `exit code of inorder status`. */
export type Surface = Readonly<Record<string, string>>

export interface Difference {
  readonly name: string
  readonly released: string
  readonly today: string
}

/** Everything of a release that is missing or has another value today. Additions are no difference. */
export function differences(released: Surface, today: Surface): Difference[] {
  return Object.entries(released)
    .filter(([name, value]) => today[name] !== value)
    .map(([name, value]) => ({ name, released: value, today: today[name] ?? 'missing' }))
}

/** The path and type of every field of a JSON value. The items of a list share a path. Null says nothing about the type. */
export function fieldsOf(value: unknown, path: string): [string, string][] {
  if (value === null) return [[path, 'present']]
  const inner = Array.isArray(value)
    ? value.flatMap((item) => fieldsOf(item, `${path}[]`))
    : Object.entries(typeof value === 'object' ? value : {}).flatMap(([name, field]) =>
        fieldsOf(field, `${path}.${name}`),
      )
  return [[path, 'present'], [`${path} as ${Array.isArray(value) ? 'list' : typeof value}`, 'present'], ...inner]
}

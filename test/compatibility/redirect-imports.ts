import { posix } from 'node:path'

/** What has happened to the sources of the packages since a release. Paths are relative to the repository. */
export interface Sources {
  /** The content of each of today's sources. */
  readonly today: ReadonlyMap<string, string>
  /** Today's path of each file that git has recorded as renamed. */
  readonly renamed: ReadonlyMap<string, string>
  /** The names that the release exported to its users. If one of them is missing, that is a break. */
  readonly publicNames: ReadonlySet<string>
}

/** Returns the name of the removed inner part that made a test fail with this message, if there is one. */
export function removedPartIn(message: string): string | undefined {
  return /The inner part (\w+) no longer exists/.exec(message)?.[1]
}

/**
 * Rewrites a released test, so that it imports today's sources. An import follows its file's rename. A name that has left that file, as
 * in a split, is searched in the whole package. A removed inner name fails only when it is used, so the file's other tests still run.
 */
export function redirectImports(path: string, content: string, sources: Sources): string {
  const folder = posix.dirname(path)
  const quoted = (file: string): string => `'./${posix.relative(folder, file)}'`
  const imports = /(?:^import \{([^}]*)\} from )?'(\.[\w./-]*\/src\/[\w./-]+\.ts)'/gm
  return content.replaceAll(imports, (whole, list: string | undefined, relative: string) => {
    const released = posix.join(folder, relative)
    if (!released.startsWith('packages/')) return whole
    const renamed = sources.renamed.get(released) ?? released
    if (list === undefined) return quoted(renamed)
    const values = list
      .split(',')
      .map((each) => each.trim())
      .filter((each) => each !== '' && !each.startsWith('type '))
    const statements = values.map((value) => {
      const [name = '', local = name] = value.split(' as ')
      const home = homeOf(name, renamed, sources)
      if (home !== undefined || sources.publicNames.has(name))
        return `import { ${value} } from ${quoted(home ?? renamed)};`
      const fail = `() { throw new Error('The inner part ${name} no longer exists.') }`
      return `const ${local} = new Proxy(function ${fail}, { get${fail} });`
    })
    return statements.join(' ')
  })
}

function homeOf(name: string, renamed: string, { today }: Sources): string | undefined {
  const declares = new RegExp(`^export (async )?(function\\*?|const|class) ${name}\\b`, 'm')
  const passesOn = new RegExp(`^export (\\*|\\{[^}]*\\b${name}\\b)`, 'm')
  if ([declares, passesOn].some((pattern) => pattern.test(today.get(renamed) ?? ''))) return renamed
  const inPackage = renamed.replace(/\/src\/.*/, '/')
  return [...today].find(([file, content]) => file.startsWith(inPackage) && declares.test(content))?.[0]
}

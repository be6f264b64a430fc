import type { Problem } from '../../contract/errors.ts'
import { reasonOf } from '../reason-of.ts'
import { warn } from '../warn.ts'

/**
 * What an adapter does with an option of its broker's client.
 *
 * - `passed`: it reaches or secures the server. The client gets it unchanged, in place of the adapter's default.
 * - `refused`: it would change the bytes, the key, the order or the meaning of an acknowledgement. The text says what
 *   to do.
 * - `ignored`: it has no effect, or the adapter replaces it. This is not an error, because applications share one
 *   configuration with their own clients.
 */
export type ClientOptionRule = 'passed' | 'ignored' | { readonly refused: string }

/** The rules of a client. With the names of the client's own type, the compiler finds an option without a rule. */
export type ClientOptionTable<Name extends string = string> = Readonly<
  Record<Name, ClientOptionRule> & Record<string, ClientOptionRule>
>

/** The options of a client, by their rule. An option that is undefined counts as left out. */
export interface SortedClientOptions<Given> {
  /** Reads the values at each call, because a getter may return a new token. */
  readonly passed: () => Partial<Given>
  readonly problems: readonly Problem[]
  /** The paths for `warnOfIgnored`. */
  readonly ignored: readonly string[]
}

/**
 * Sorts the options that a user gave for a broker's client. No result shows a value, which may be a secret.
 *
 * @param prefix what precedes a name in messages, such as `config.`
 * @param ruleOfOther the rule of a name that the table lacks. Default: ignored.
 */
export function sortClientOptions<Given extends object>(
  prefix: string,
  given: Given | undefined,
  table: ClientOptionTable,
  ruleOfOther: (name: string) => ClientOptionRule = () => 'ignored',
): SortedClientOptions<Given> {
  const values = (typeof given === 'object' ? given : undefined) as Record<string, unknown> | null | undefined
  const names: string[] = []
  const problems: Problem[] = []
  const ignored: string[] = []
  const { all, methods } = namesOf(values)
  for (const name of all) {
    const rule = (Object.hasOwn(table, name) ? table[name] : undefined) ?? ruleOfOther(name)
    if (rule === 'passed') names.push(name)
    else if (methods.has(name) || values?.[name] === undefined) continue
    else if (rule === 'ignored') ignored.push(prefix + name)
    else problems.push({ path: prefix + name, message: rule.refused })
  }
  const valueOf = (name: string): unknown => {
    const value = values?.[name]
    return methods.has(name) ? (value as () => unknown).bind(values) : value
  }
  const passed = (): Partial<Given> =>
    Object.fromEntries(
      names.map((name) => [name, valueOf(name)] as const).filter(([, value]) => value !== undefined),
    ) as Partial<Given>
  return { passed, problems, ignored }
}

/** Includes what an object inherits, such as the getters of its class. Most methods of a class are not options. */
function namesOf(values: object | null | undefined): { all: Set<string>; methods: Set<string> } {
  const all = new Set(Object.keys(values ?? {}))
  const methods = new Set<string>()
  const parentOf = (child: unknown): unknown => Object.getPrototypeOf(child ?? {})
  for (let parent = parentOf(values); parent !== null; parent = parentOf(parent)) {
    for (const [name, { value, enumerable }] of Object.entries(Object.getOwnPropertyDescriptors(parent))) {
      if (all.has(name) || name in Object.prototype) continue
      all.add(name)
      if (typeof value === 'function' && enumerable !== true) methods.add(name)
    }
  }
  return { all, methods }
}

/** Names all ignored options in one process warning. */
export function warnOfIgnored(caller: string, paths: readonly string[]): void {
  if (paths.length === 0) return
  warn(
    `${caller} ignores ${[...new Set(paths)].join(', ')}. It uses only the client's options for reaching the server, such as address, TLS and login. Correct the others, or leave them out.`,
  )
}

/** The error for a user's function that failed to give a password or a token. Its name is `CredentialsError`. */
export function credentialsError(path: string, cause: unknown): Error {
  const error = new Error(`${path} failed: ${reasonOf(cause)}. Correct that function, or what it calls`, { cause })
  error.name = 'CredentialsError'
  return error
}

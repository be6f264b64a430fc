import { existsSync, readdirSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { DestinationReader, Publisher, RelayOptions } from '@inorder/core'
import type { Jiti } from 'jiti'
import { CliError, exitCodes } from './io.ts'
import { messageOf } from './message-of.ts'

/** A value, or a function that creates it when a command needs it. */
export type Made<T> = T | (() => T | Promise<T>)

/** The default export of `inorder.config.ts`. */
export interface InorderConfig {
  /** URL of the database. */
  readonly url?: string
  /** Schema of the outbox. Default `outbox`. */
  readonly schema?: string
  /** The relay of the command `relay run`. Only that command and `doctor` call a function, so no other needs the broker. */
  readonly relay?: Omit<RelayOptions, 'publisher'> & { readonly publisher: Made<Publisher> }
  /** Where the command `relay run` answers `/livez`, `/readyz` and `/metrics`. Default: nowhere. */
  readonly http?: HttpAddress
  /** The outboxes that commands read, if you have several: `eu=URL` for a shard, or `acme:SCHEMA` for a tenant's schema. */
  readonly outboxes?: readonly string[]
  /** The consumers that commands read next to the outbox: `billing=URL`, or `billing` for one in the same database. */
  readonly consumers?: readonly string[]
  /** The destinations that the command `verify` reads: one reader, or one for each broker. */
  readonly reader?: Made<DestinationReader | readonly DestinationReader[]>
}

export interface HttpAddress {
  /** From 0, which selects a free one, to 65,535. */
  readonly port: number
  /** Address to listen on. Default `0.0.0.0`, because probes of a container come from outside. */
  readonly host?: string
}

/** Gives an editor the types of a configuration, and changes nothing. */
export function defineConfig(config: InorderConfig): InorderConfig {
  return config
}

const endings = ['ts', 'mts', 'cts', 'mjs', 'cjs', 'js']

/**
 * The configuration file in this folder, or undefined. @throws CliError for an unsupported file with a similar name.
 */
export function configIn(folder: string): string | undefined {
  const found = endings.map((ending) => join(folder, `inorder.config.${ending}`)).find((path) => existsSync(path))
  if (found !== undefined) return found
  const unread = existsSync(folder)
    ? readdirSync(folder).find((name) => /^\.?inorder(\.config\.\w+|rc.*)$/.test(name))
    : undefined
  if (unread !== undefined)
    throw new CliError(
      `${join(folder, unread)} is not read. Call it inorder.config with the ending .${endings.join(', .')}, and export an object as its default.`,
      exitCodes.usage,
    )
  return undefined
}

/** The configuration file of a folder, or of the nearest one above it in the same repository. */
function configFile(folder: string): string | undefined {
  const found = configIn(folder)
  const above = dirname(folder)
  if (found !== undefined) return found
  return above === folder || existsSync(join(folder, '.git')) ? undefined : configFile(above)
}

/** Reads the configuration for a folder; empty without one. @throws CliError when it cannot be read. */
export async function readConfig(folder: string): Promise<InorderConfig> {
  const file = configFile(folder)
  if (file === undefined) return {}
  const config = await exportOf(file)
  if (typeof config !== 'object' || config === null)
    throw new CliError(`${file} must export an object as its default`, exitCodes.usage)
  const problems = await problemsOf(config)
  if (problems.length > 0) throw new CliError(`${file}: ${problems.join('; ')}`, exitCodes.usage)
  return config
}

/** A production image often lacks the package that its tsconfig.json extends. A file that needs no alias must still work there. */
async function loaderFor(file: string): Promise<Jiti> {
  const { createJiti } = await import('jiti')
  const options = { fsCache: false, moduleCache: false, tryNative: true }
  try {
    return createJiti(file, { ...options, tsconfigPaths: true })
  } catch {
    return createJiti(file, options)
  }
}

/** Runs a JavaScript or TypeScript file, and returns its default export. */
export async function exportOf(file: string): Promise<unknown> {
  try {
    return await (await loaderFor(file)).import(file, { default: true })
  } catch (error) {
    // The first line names the missing module; the others are its stack.
    const reason = messageOf((error instanceof Error ? error.message : String(error)).split('\n')[0])
    const advice = reason.includes("module '@inorder/")
      ? '. Install it: see README.md#install in the Inorder repository.'
      : reason.includes('Cannot find module')
        ? '. Install that package. If it is a path alias, define it under "paths" in the nearest tsconfig.json.'
        : ''
    throw new CliError(`${file} cannot be read: ${reason}${advice}`, exitCodes.usage)
  }
}

/** The problems of a configuration. The relay checks its own options. */
async function problemsOf(config: object): Promise<string[]> {
  const { listOption, numberOption, objectOption, optionProblems, required, textOption } = await import(
    '@inorder/core/adapter'
  )
  const problems = optionProblems(config, {
    url: textOption({ maxBytes: 8192 }),
    schema: textOption({ maxBytes: 63 }),
    outboxes: listOption(textOption({ maxBytes: 8192 })),
    consumers: listOption(textOption({ maxBytes: 8192 })),
    relay: objectOption(),
    http: objectOption(),
    reader: { check: (value) => (isMade(value) ? undefined : 'must be a reader, a list of readers or a function') },
  })
  const { http }: InorderConfig = config
  if (typeof http === 'object')
    problems.push(
      ...optionProblems(http, {
        port: required(numberOption({ min: 0, max: 65_535 })),
        host: textOption({ maxBytes: 255 }),
      }).map(({ path, message }) => ({ path: `http.${path}`, message })),
    )
  return problems.map(({ path, message }) => `${path} ${message}`)
}

function isMade(value: unknown): boolean {
  return typeof value === 'function' || (typeof value === 'object' && value !== null)
}

/** The value, or the result of its function. @throws errors of that function, and CliError when it returns nothing. */
export async function make<T extends object>(option: string, made: Made<T>): Promise<T> {
  const { awaited } = await import('@inorder/core/adapter')
  const value: unknown = typeof made === 'function' ? await awaited(`${option} of the configuration`, made()) : made
  if (typeof value !== 'object' || value === null)
    throw new CliError(
      `${option} of the configuration is ${String(value)}. A function with braces needs a return.`,
      exitCodes.usage,
    )
  return value as T
}

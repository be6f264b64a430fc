import type { Command } from 'commander'
import type { Io } from './io.ts'
import { createOutput, type Output } from './output.ts'
import { type Configuration, readConfiguration } from './relay/environment-config.ts'

/** The flags of the program. `shared-flags.ts` says which of them a command accepts. */
interface GlobalOptions {
  readonly url?: string
  readonly schema?: string
  readonly dotenv?: string
  readonly actor?: string
  readonly json: boolean
  readonly color: boolean
  readonly yes: boolean
  readonly dryRun: boolean
  readonly statementTimeout?: number
}

/** The context of a command without a database. */
export interface LocalContext {
  readonly io: Io
  readonly output: Output
  readonly options: GlobalOptions
  /** The arguments of this command line, to show how to continue. */
  readonly words: readonly string[]
}

/** What a command knows before it connects. */
export interface SettingsContext extends LocalContext {
  /** Options for every reading command. */
  readonly reading: { readonly statementTimeoutMs?: number }
  /** The configuration of the folder and the variables, read once and on demand. */
  readonly config: () => Promise<Configuration>
}

export function localContext(io: Io, words: readonly string[], command: Command): LocalContext {
  const options: GlobalOptions = command.optsWithGlobals()
  return { io, options, output: createOutput(io, options), words }
}

export function settingsContext(local: LocalContext): SettingsContext {
  const { statementTimeout } = local.options
  let read: Promise<Configuration> | undefined
  return {
    ...local,
    reading: statementTimeout === undefined ? {} : { statementTimeoutMs: statementTimeout },
    config: () => (read ??= readConfiguration(local.io)),
  }
}

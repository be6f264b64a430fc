import type { Command } from 'commander'
import { connect, type Connection } from './connection.ts'
import type { Io } from './io.ts'
import { createOutput, type Output } from './output.ts'
import { type Configuration, readConfiguration } from './relay/environment-config.ts'

/** The flags of the program. `shared-flags.ts` says which of them a command accepts. */
export interface GlobalOptions {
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

/** The context of a command. */
export interface Context extends Connection, LocalContext {
  /** Options for every reading command. */
  readonly reading: { readonly statementTimeoutMs?: number }
  /** The configuration of the folder and the variables, read once and on demand. */
  readonly config: () => Promise<Configuration>
}

/** Options of the command itself, by their commander names. */
export type Own = Readonly<Record<string, unknown>>

/** For a pool that is never used. */
const nowhere = 'postgres://localhost'

/** Runs a command on a connection that is closed afterwards, and returns its exit code. */
export type Runner = (
  command: Command,
  work: (context: Context, args: readonly string[], own: Record<string, unknown>) => Promise<number>,
  database?: 'needs no database' | 'runs a relay',
) => void

/** The same for a command without a database or configuration. */
export type LocalRunner = (
  command: Command,
  work: (context: LocalContext, args: readonly string[], own: Own) => Promise<number> | number,
) => void

export function createRunner(io: Io, words: readonly string[], ended: (code: number) => void): Runner {
  return (command, work, database) => {
    command.action(async () => {
      const local = localContext(io, words, command)
      const { options } = local
      let read: Promise<Configuration> | undefined
      const config = (): Promise<Configuration> => (read ??= readConfiguration(io))
      await using connection = await connect(
        database === 'needs no database' ? { ...options, url: nowhere } : options,
        io,
        config,
        database === 'runs a relay' ? 'relay' : 'looking',
      )
      const { statementTimeout } = options
      const reading = statementTimeout === undefined ? {} : { statementTimeoutMs: statementTimeout }
      ended(await work({ ...connection, ...local, reading, config }, command.args, command.opts()))
    })
  }
}

export function createLocalRunner(io: Io, words: readonly string[], ended: (code: number) => void): LocalRunner {
  return (command, work) => {
    command.action(async () => {
      ended(await work(localContext(io, words, command), command.args, command.opts()))
    })
  }
}

function localContext(io: Io, words: readonly string[], command: Command): LocalContext {
  const options: GlobalOptions = command.optsWithGlobals()
  return { io, options, output: createOutput(io, options), words }
}

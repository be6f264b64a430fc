import type { Vocabulary } from '@inorder/core/watch'
import type { Command } from 'commander'
import { connect, type Connection } from './connection.ts'
import { explainError, missingSchemaLines, saysSchemaMissing } from './explain-error.ts'
import { inboxesText } from './inboxes.ts'
import { CliError, exitCodes, type Io } from './io.ts'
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
  /** The words for this schema, which is an outbox or the inbox of a consumer. Read once and on demand. */
  readonly terms: () => Promise<Vocabulary>
}

/** Options of the command itself, by their commander names. */
export type Own = Readonly<Record<string, unknown>>

/** For a pool that is never used. */
const nowhere = 'postgres://localhost'

type DatabaseUse = 'needs no database' | 'runs a relay' | undefined

/** Runs a command on a connection that is closed afterwards, and returns its exit code. */
export type Runner = (
  command: Command,
  work: (context: Context, args: readonly string[], own: Record<string, unknown>) => Promise<number>,
  database?: DatabaseUse | ((own: Own) => DatabaseUse),
) => void

/** The same for a command without a database or configuration. */
export type LocalRunner = (
  command: Command,
  work: (context: LocalContext, args: readonly string[], own: Own) => Promise<number> | number,
) => void

export function createRunner(io: Io, words: readonly string[], ended: (code: number) => void): Runner {
  return (command, work, use) => {
    command.action(async () => {
      const database = typeof use === 'function' ? use(command.opts()) : use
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
      const { client, schema } = connection
      let known: Promise<Vocabulary> | undefined
      const terms = (): Promise<Vocabulary> =>
        (known ??= loadWatch().then(({ vocabulary }) => vocabulary({ client, schema }, reading)))
      const context: Context = { ...connection, ...local, reading, config, terms }
      ended(await work(context, command.args, command.opts()).catch((error: unknown) => explained(context, error)))
    })
  }
}

const loadWatch = () => import('@inorder/core/watch')

/** The commands in the message of an error name the schema. For a missing one, it lists the inboxes that exist. */
async function explained(context: Context, error: unknown): Promise<number> {
  if (error === context.io.signal.reason) throw error
  const { vocabularyOf } = await loadWatch()
  const terms = vocabularyOf({ schema: context.schema })
  if (!saysSchemaMissing(error)) {
    const { message, exitCode } = explainError(error, terms.command)
    throw new CliError(message, exitCode)
  }
  for (const line of missingSchemaLines(terms, await inboxesText(context))) context.output.note(line)
  return exitCodes.finding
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

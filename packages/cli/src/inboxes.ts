import type { ReadingOptions, SchemaKind } from '@inorder/core'
import { Option } from 'commander'
import { type Connection, namedSchema } from './connection.ts'
import { CliError, exitCodes, type Io } from './io.ts'
import type { Configuration } from './relay/environment-config.ts'

interface Looking extends Pick<Connection, 'client' | 'schema'> {
  readonly reading: ReadingOptions
}

export async function hasInboxName(schema: string): Promise<boolean> {
  return (await import('@inorder/core/internal/tools')).vocabularyOf({ schema }).isInbox
}

export function kindOption(): Option {
  const about =
    'whether the schema is an outbox or an inbox. Without this flag, a schema named inbox_NAME counts as an inbox, unless it is already in use as an outbox'
  return new Option('--kind <kind>', about).choices(['inbox', 'outbox'])
}

interface Configured {
  readonly schema: string
  readonly io: Io
  readonly config: () => Promise<Configuration>
}

/** The kind of `--kind`. Without it, the schema of a configured relay is an outbox, whatever its name. */
export async function kindGiven({ schema, io, config }: Configured, own: object): Promise<SchemaKind | undefined> {
  const { kind } = own as { readonly kind?: SchemaKind }
  if (kind !== undefined || !(await hasInboxName(schema))) return kind
  // With --url and --schema, commands also work where the configuration cannot be read.
  const found = await config().catch(() => undefined)
  return found?.relay !== undefined && namedSchema({}, io.env, found) === schema ? 'outbox' : undefined
}

/** Asks the database only about a name that an inbox can have, so that commands for an outbox check their settings first. */
export async function isInbox({ client, schema, reading }: Looking): Promise<boolean> {
  const { vocabulary } = await import('@inorder/core/internal/tools')
  return (await hasInboxName(schema)) && (await vocabulary({ client, schema }, reading)).isInbox
}

/** @throws CliError for an inbox. */
export async function refuseInbox(context: Looking, reason: string): Promise<void> {
  if (await isInbox(context))
    throw new CliError(`The schema "${context.schema}" is the inbox of a consumer. ${reason}`, exitCodes.usage)
}

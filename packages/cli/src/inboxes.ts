import type { ReadingOptions } from '@inorder/core'
import type { Connection } from './connection.ts'
import { CliError, exitCodes } from './io.ts'
import type { Output } from './output.ts'

interface Looking extends Pick<Connection, 'client' | 'schema'> {
  readonly reading: ReadingOptions
}

const mostListed = 10

/** Asks the database only about a name that an inbox can have, so that commands for an outbox check their settings first. */
export async function isInbox({ client, schema, reading }: Looking): Promise<boolean> {
  const { vocabulary, vocabularyOf } = await import('@inorder/core/watch')
  return vocabularyOf({ schema }).isInbox && (await vocabulary({ client, schema }, reading)).isInbox
}

/** @throws CliError for an inbox. */
export async function refuseInbox(context: Looking, reason: string): Promise<void> {
  if (await isInbox(context))
    throw new CliError(`The schema "${context.schema}" is the inbox of a consumer. ${reason}`, exitCodes.usage)
}

/** Names the other inboxes of this database, because the operator may have meant one. It is a hint, so a failure finds none. */
export async function inboxesText({ client, schema, reading }: Looking): Promise<string | undefined> {
  const { findSchemas } = await import('@inorder/core/watch')
  const found = await findSchemas({ client, schemas: ['inbox_*'], ...reading }).catch(() => [])
  const flags = found.flatMap((each) => (each.isInbox && each.schema !== schema ? `--schema ${each.schema}` : []))
  if (flags.length === 0) return undefined
  const more = flags.length > mostListed ? `, and ${flags.length - mostListed} more` : ''
  return `For the inbox of a consumer in this database, give ${flags.slice(0, mostListed).join(' or ')}${more}`
}

export async function noteInboxes(context: Looking & { readonly output: Output }): Promise<void> {
  const text = await inboxesText(context)
  if (text !== undefined) context.output.note(text)
}

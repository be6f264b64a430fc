// `verify` and `repair` need all inboxes of a consumer, because the events of an inbox that is left out would look lost.
import type { ShardError } from '@inorder/core/internal/tools'
import { withoutPassword } from './command-line.ts'
import { inboxName, type NamedConsumer, noSuchInbox } from './consumers.ts'
import { CliError, exitCodes } from './io.ts'
import type { NamedOutbox } from './outboxes.ts'
import type { Inbox, Place, Places } from './places.ts'

/** A consumer with all its inboxes. */
export interface WholeConsumer {
  readonly name: string
  readonly inboxes: readonly [Inbox, ...Inbox[]]
}

/** Groups inboxes by consumer. @throws CliError if the settings or a label show that a consumer has more inboxes. */
export function wholeConsumers(all: readonly Inbox[], configured: readonly NamedConsumer[]): WholeConsumer[] {
  return [...new Set(all.map(({ consumer }) => consumer.name))].map((name) => {
    const consumer = { name, inboxes: all.filter((each) => each.consumer.name === name) as [Inbox, ...Inbox[]] }
    refusePart(
      consumer,
      configured.filter((each) => each.name === name),
    )
    return consumer
  })
}

function refusePart({ name, inboxes }: WholeConsumer, configured: readonly NamedConsumer[]): void {
  const isGiven = ({ label, url = '' }: NamedConsumer): boolean =>
    inboxes.some((inbox) => inbox.label === label || inbox.address === withoutPassword(url))
  const leftOut = configured.filter((each) => !isGiven(each)).map(inboxName)
  if (configured.length > 1 && (leftOut.length > 0 || inboxes.length < configured.length))
    throw new CliError(
      `The settings give ${name} the inboxes ${configured.map(inboxName).join(' and ')}, and the events of an inbox that you leave out would look lost. Write --consumer ${name}, which means all of them.`,
      exitCodes.usage,
    )
  const [{ consumer }] = inboxes
  if (inboxes.length === 1 && consumer.label !== undefined)
    throw new CliError(
      `You have named only ${inboxName(consumer)}, and the events of the other inboxes of ${name} would look lost. ${consumer.isConfigured === true ? 'List each inbox in the settings' : 'Repeat --consumer for each inbox'}. If ${name} has only this inbox, leave out the label.`,
      exitCodes.usage,
    )
}

/** The outboxes of the settings that the flags have not chosen. */
export function outboxesLeftOut({ outboxes, configuredOutboxes }: Places): NamedOutbox[] {
  return configuredOutboxes.filter(({ label }) => outboxes.every((each) => each.label !== label))
}

/** Explains the error SCHEMA_MISSING without its advice to migrate, which would create an empty schema at a mistyped address. */
export function absentSchema(outbox: Place, inbox: Inbox, error: unknown): string {
  const { shard } = error as Partial<ShardError>
  // Core checks every place before it begins, so only a schema that was dropped after that check has no name here.
  if (shard === undefined) return 'the outbox or the inbox no longer exists. Run the command again to see which.'
  if ((outbox.label ?? inbox.label) !== undefined)
    return `The ${shard.side} "${shard.label}" does not exist in its database. Check its address and its name.`
  return shard.schema === inbox.schema
    ? noSuchInbox(inbox.schema)
    : `the database of the producer has no outbox "${outbox.schema}". Check its address, and --schema.`
}

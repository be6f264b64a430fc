import type { OutboxError } from '@inorder/core'
import type { VerifyConsumerOptions, WatchedOutbox } from '@inorder/core/watch'
import type { Context } from '../command.ts'
import { consumerOf, type NamedConsumer, noSuchInbox, withInboxes } from '../consumers.ts'
import { showDeliveries } from '../delivery-lines.ts'
import { CliError, exitCodes } from '../io.ts'
import { messageOf } from '../message-of.ts'
import { createProgress } from '../progress.ts'

export interface VerifyFlags {
  readonly consumer?: readonly string[]
  readonly topic?: readonly string[]
  readonly publishedFrom?: Date
  readonly limit: number
  readonly grace?: number
  readonly missingIds?: boolean
}

/** One consumer at a time. One that cannot be read leaves the answers of the others. */
export async function verifyConsumers(
  context: Context,
  consumers: readonly NamedConsumer[],
  flags: VerifyFlags,
): Promise<number> {
  if (flags.missingIds === true && context.output.json)
    throw new CliError('Leave out --missing-ids or --json. The JSON has the ids as replayIds.', exitCodes.usage)
  return withInboxes(context, consumers, async (inboxes) => {
    let worst: number = exitCodes.fine
    const missing = flags.missingIds === true ? new Set<bigint>() : undefined
    for (const inbox of inboxes) {
      if (inbox !== inboxes[0] && missing === undefined) context.output.line('')
      worst = Math.max(worst, await verifyOne(context, inbox, flags, missing))
      if (worst === exitCodes.interrupted) break
    }
    for (const id of BigInt64Array.from(missing ?? []).sort()) context.output.line(String(id))
    return worst
  })
}

/** With `missing`, it adds the ids there and prints no report. */
async function verifyOne(
  context: Context,
  inbox: Required<WatchedOutbox>,
  flags: VerifyFlags,
  missing?: Set<bigint>,
): Promise<number> {
  const { client, schema, reading, output, io } = context
  const { topic: topics, publishedFrom, limit, grace: graceMs } = flags
  const { verifyConsumer } = await import('@inorder/core/watch')
  const consumer = consumerOf(inbox.schema)
  const progress = createProgress(io, output.json)
  const options: VerifyConsumerOptions = {
    ...reading,
    ...(topics && { topics }),
    ...(publishedFrom && { publishedFrom }),
    ...(graceMs !== undefined && { graceMs }),
    maxProblems: limit,
    signal: io.signal,
    onProgress: (step) =>
      progress.show(`${consumer}, ${step.phase}: ${Math.floor(step.share * 100)} %`, { consumer, ...step }),
  }
  try {
    const report = await verifyConsumer({ client, schema }, inbox, options).finally(() => progress.end())
    output.object({ consumer, ...report })
    if (missing !== undefined) for (const id of report.replayIds) missing.add(BigInt(id))
    else if (!output.json) showDeliveries(context, consumer, report)
    if (missing !== undefined && report.replayIds.length < report.counts.missing)
      output.note(
        `${consumer} lacks ${report.counts.missing} events, and these ids are only the oldest. Verify again after the replay.`,
      )
    return report.ok ? exitCodes.fine : exitCodes.finding
  } catch (error) {
    if (io.signal.aborted) {
      output.note('Interrupted before all events were compared. Run it again.')
      return exitCodes.interrupted
    }
    const { code = null } = error as Partial<OutboxError>
    const absent = messageOf(error).includes(`"${inbox.schema}"`)
      ? noSuchInbox(inbox.schema)
      : `the database of the producer has no outbox "${schema}". Check its address, and --schema.`
    const message = code === 'SCHEMA_MISSING' ? absent : messageOf(error)
    output.object({ consumer, ok: false, error: { message, code } })
    output.note(`${consumer} was not verified: ${message}`, 'alarm')
    if (code === 'OPTIONS_INVALID') return exitCodes.usage
    return code === 'DATABASE_UNREACHABLE' ? exitCodes.unreachable : exitCodes.finding
  }
}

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

/** One consumer after the other. One that cannot be read leaves the answers of the others. */
export async function verifyConsumers(
  context: Context,
  consumers: readonly NamedConsumer[],
  flags: VerifyFlags,
): Promise<number> {
  if (flags.missingIds === true && (consumers.length > 1 || context.output.json))
    throw new CliError(
      '--missing-ids needs exactly one --consumer, and no --json, which has them as replayIds.',
      exitCodes.usage,
    )
  return withInboxes(context, consumers, async (inboxes) => {
    let worst: number = exitCodes.fine
    for (const inbox of inboxes) {
      if (inbox !== inboxes[0]) context.output.line('')
      worst = Math.max(worst, await verifyOne(context, inbox, flags))
      if (worst === exitCodes.interrupted) break
    }
    return worst
  })
}

async function verifyOne(context: Context, inbox: Required<WatchedOutbox>, flags: VerifyFlags): Promise<number> {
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
    if (flags.missingIds === true) for (const id of report.replayIds) output.line(id)
    else if (!output.json) showDeliveries(context, consumer, report)
    return report.ok ? exitCodes.fine : exitCodes.finding
  } catch (error) {
    if (io.signal.aborted) {
      output.note('Interrupted before all events were compared. Run it again.')
      return exitCodes.interrupted
    }
    const { code = null } = error as Partial<OutboxError>
    const isMistyped = code === 'SCHEMA_MISSING' && messageOf(error).includes(`"${inbox.schema}"`)
    const message = isMistyped ? noSuchInbox(inbox.schema) : messageOf(error)
    output.object({ consumer, ok: false, error: { message, code } })
    output.note(`${consumer} was not verified: ${message}`, 'alarm')
    if (code === 'OPTIONS_INVALID') return exitCodes.usage
    return code === 'DATABASE_UNREACHABLE' ? exitCodes.unreachable : exitCodes.finding
  }
}

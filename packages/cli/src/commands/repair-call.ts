import type { RepairReport, RepairShardsOptions } from '@inorder/core/consumer'
import type { ShardError } from '@inorder/core/internal/tools'
import type { Context } from '../command.ts'
import { connect, type Connection } from '../connection.ts'
import { explainError, saysSchemaMissing } from '../explain-error.ts'
import { CliError, exitCodes } from '../io.ts'
import { messageOf } from '../message-of.ts'
import { locationOf, watchedPath } from '../places.ts'
import { absentSchema, outboxesLeftOut, type WholeConsumer } from '../whole-consumer.ts'

/** Runs core's repair on the places of the command. Its errors say which database they are about. */
export async function callRepair(
  context: Context,
  { name, inboxes }: WholeConsumer,
  options: RepairShardsOptions,
): Promise<RepairReport> {
  const { repairShards } = await import('@inorder/core/consumer')
  const { outboxes } = context.places
  // Without the other shards, their events in the inbox would make a sound shard look like the wrong outbox.
  const others = options.trustOutbox === true || context.label === undefined ? [] : outboxesLeftOut(context.places)
  const opened: (Connection & { readonly label: string })[] = []
  try {
    for (const other of others) {
      const located = { ...context.options, ...locationOf(other) }
      opened.push({ ...(await connect(located, context.io, context.config, 'looking')), label: other.label })
    }
    const choice = others.length > 0 && { fromOutboxes: outboxes.flatMap(({ label }) => label ?? []) }
    return await repairShards(watchedPath({ outboxes: [...outboxes, ...opened], inboxes }), { ...options, ...choice })
  } catch (error) {
    const what = saysSchemaMissing(error) ? absentSchema(context, inboxes[0], error) : messageOf(error)
    const state = options.dryRun === true ? `${name} was not repaired` : `The repair of ${name} did not finish`
    const { exitCode } = explainError(error)
    const { shard } = error as Partial<ShardError>
    // With one outbox and one inbox, a schema that is no inbox has always been a finding, and not a wrong use.
    const isPair = outboxes.length + others.length + inboxes.length === 2 && options.route === undefined
    const isFinding = isPair && exitCode === exitCodes.usage && shard?.schema === inboxes[0].schema
    throw new CliError(`${state}: ${context.shell.advice(what)}`, isFinding ? exitCodes.finding : exitCode)
  } finally {
    await Promise.all(opened.map((each) => each[Symbol.asyncDispose]()))
  }
}

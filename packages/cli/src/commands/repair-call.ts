import type { RepairReport, RepairShardsOptions } from '@inorder/core/consumer'
import type { Context } from '../command.ts'
import { connect, type Connection } from '../connection.ts'
import { noSuchInbox } from '../consumers.ts'
import { explainError, saysSchemaMissing } from '../explain-error.ts'
import { CliError, exitCodes } from '../io.ts'
import { messageOf } from '../message-of.ts'
import type { NamedOutbox } from '../outboxes.ts'
import { locationOf, watchedPath } from '../places.ts'
import { absentSchema, outboxesLeftOut, type WholeConsumer } from '../whole-consumer.ts'

/** Runs core's repair on the places of the command. Its errors say which database they are about. */
export function callRepair(
  context: Context,
  consumer: WholeConsumer,
  options: RepairShardsOptions,
): Promise<RepairReport> {
  const { outboxes } = context.places
  // Without the other shards, their events in the inbox would make a sound shard look like the wrong outbox.
  const others = options.trustOutbox === true || context.label === undefined ? [] : outboxesLeftOut(context.places)
  const isPair = outboxes.length + others.length === 1 && consumer.inboxes.length === 1 && options.route === undefined
  return isPair ? repairPair(context, consumer, options) : repairSeveral(context, consumer, others, options)
}

async function repairSeveral(
  context: Context,
  { name, inboxes }: WholeConsumer,
  others: readonly NamedOutbox[],
  options: RepairShardsOptions,
): Promise<RepairReport> {
  const { repairShards } = await import('@inorder/core/consumer')
  const { outboxes } = context.places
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
    throw new CliError(`${state}: ${what}`, explainError(error).exitCode)
  } finally {
    await Promise.all(opened.map((each) => each[Symbol.asyncDispose]()))
  }
}

async function repairPair(
  { client, schema }: Context,
  { name: consumer, inboxes: [inbox] }: WholeConsumer,
  options: RepairShardsOptions,
): Promise<RepairReport> {
  const { repairConsumer } = await import('@inorder/core/consumer')
  try {
    return await repairConsumer({ client, schema }, { client: inbox.client, schema: inbox.schema }, options)
  } catch (error) {
    const { message, exitCode } = explainError(error)
    if (exitCode === exitCodes.unreachable) {
      const state = (await canConnect(client)) ? `answers now, so check the database of ${consumer}` : 'does not answer'
      throw new CliError(`${message} The producer's database ${state}.`, exitCode)
    }
    if (!messageOf(error).includes(`"${inbox.schema}"`)) throw error
    // The usual explanation of an error would speak of the outbox's schema and database.
    const what = saysSchemaMissing(error)
      ? noSuchInbox(inbox.schema)
      : `${messageOf(error)} Do that in the database of ${consumer}.`
    throw new CliError(`${consumer} was not repaired: ${what}`, exitCodes.finding)
  }
}

async function canConnect(client: Context['client']): Promise<boolean> {
  try {
    await (await client.connect()).close()
    return true
  } catch {
    return false
  }
}

import { describe, expect, it } from 'vitest'
import { repairConsumer, type RepairOptions } from '../../../src/entries/consumer.ts'
import { verifyConsumer, type VerifyConsumerOptions } from '../../../src/entries/watch.ts'
import { fromPg, type ReceivedMessage } from '../../../src/index.ts'
import { consumerFixture, effect, handReceiver, labelOf, type Options } from '../../support/consumer-fixture.ts'
import { outboxFixture } from '../../support/outbox-fixture.ts'

const waiting = { handlers: { moved: effect } }
const isStream = (broker: string): boolean => ['kafka', 'redis'].includes(broker)

/**
 * The consumer has handled `a1`, and then the broker has lost `a2`, `a3` and `b1`. The type of `a2` is `charged`, and the type of
 * the others is `moved`.
 */
async function afterLoss(broker: string, options: Options = waiting) {
  const [producer, billing] = [await outboxFixture(), await consumerFixture()]
  const receiver = { ...handReceiver(), sources: [{ broker, name: isStream(broker) ? 'orders' : 'billing' }] }
  const replica = await billing.started({ ...options, receiver })
  await receiver.store([])
  await expect.poll(async () => (await billing.pool.query('table inbox_billing.sources')).rowCount).toBe(1)
  const publish = async (...labels: string[]): Promise<void> => {
    for (const label of labels) {
      const type = label === 'a2' ? 'charged' : 'moved'
      await producer.enqueue({ topic: 'orders', key: label[0] ?? '', type, payload: Buffer.from(label) })
    }
    await producer.relay().drain()
  }
  await publish('a1')
  await receiver.store(producer.events.map((event): ReceivedMessage => ({ raw: labelOf(event), decode: () => event })))
  await replica.drain()
  await publish('a2', 'a3', 'b1')
  const ends = [producer.watched, { client: fromPg(billing.pool), schema: 'inbox_billing' }] as const
  return {
    billing,
    verify: (more?: VerifyConsumerOptions) => verifyConsumer(...ends, { graceMs: 0, ...more }),
    repair: (more?: Partial<RepairOptions>) => repairConsumer(...ends, { actor: 'jane', ...more }),
    /** Deploys the handler of `charged`, and resolves with the effects of the key `a`. */
    async effectsWithHandler() {
      await replica.stop()
      await (await billing.started({ handlers: { moved: effect, charged: effect }, receiver })).drain()
      return (await billing.effects()).filter((label) => label.startsWith('a'))
    },
    async [Symbol.asyncDispose]() {
      await Promise.all([producer, billing].map((each) => each[Symbol.asyncDispose]()))
    },
  }
}

describe('a lost event for which the consumer would have waited', () => {
  it.each(['kafka', 'redis'])('is missing on %s, and takes effect in its place after a repair', async (broker) => {
    await using loss = await afterLoss(broker)
    const report = await loss.verify()
    expect(await loss.repair()).toMatchObject({ copied: 3 })
    expect(await loss.effectsWithHandler()).toEqual(['a1', 'a2', 'a3'])
    expect(report).toMatchObject({ ok: false, counts: { handled: 1, missing: 3, unwanted: 0 } })
  })

  it.each(['rabbitmq', 'sqs'])(
    'is unknown on %s, where a repair copies neither it nor the rest of its key',
    async (broker) => {
      await using loss = await afterLoss(broker)
      const [report, repaired] = [await loss.verify(), await loss.repair()]
      expect(Object.keys(await loss.billing.rows())).toEqual(['a1', 'b1'])
      expect(report).toMatchObject({ ok: false, counts: { handled: 1, missing: 2, unknown: 1 } })
      expect(repaired).toMatchObject({ copied: 1, notCopied: { unknown: 1, behindUnknown: 1 } })
    },
  )

  it('still holds back the rest of its key on a queue, if its handler is deployed before the repair', async () => {
    await using loss = await afterLoss('rabbitmq')
    await loss.effectsWithHandler()
    expect(await loss.repair()).toMatchObject({ copied: 1, notCopied: { unknown: 1, behindUnknown: 1 } })
  })

  it.each<[string, Partial<RepairOptions>, string[]]>([
    ['types', { types: ['moved'] }, ['a1', 'a3']],
    ['publishedFrom', { publishedFrom: new Date(0) }, ['a1', 'a2', 'a3']],
    ['giveUp', { giveUp: ['unknown'] }, ['a1', 'a3']],
  ])('no longer holds back its key on a queue, when %s has decided', async (_, decision, effects) => {
    await using loss = await afterLoss('rabbitmq')
    await loss.repair()
    expect(await loss.repair(decision)).toMatchObject({ notCopied: { unknown: 0, behindUnknown: 0 } })
    expect(await loss.effectsWithHandler()).toEqual(effects)
  })
})

describe.each(['redis', 'rabbitmq'])('a lost event on %s', (broker) => {
  it.each<[string, Options]>([
    ['null', { handlers: { moved: effect, charged: null } }],
    ['otherwise: null', { ...waiting, otherwise: null }],
  ])('is unwanted if %s ignores it, and a repair copies the rest of its key', async (_, options) => {
    await using loss = await afterLoss(broker, options)
    expect((await loss.verify()).counts).toMatchObject({ missing: 2, unwanted: 1 })
    expect(await loss.repair()).toMatchObject({ copied: 2, notCopied: { unwanted: 1, behindUnknown: 0 } })
    expect(Object.keys(await loss.billing.rows())).toEqual(['a1', 'a3', 'b1'])
  })

  const waits = isStream(broker) ? { missing: 3, unwanted: 0 } : { missing: 2, unknown: 1 }
  const skips = { missing: 2, unwanted: 1 }

  it.each([
    ['skipped it, without definitions', { named: { moved: true }, otherwise: false }, skips],
    [
      'skipped it, as a known type',
      { named: { moved: true, charged: false }, otherwise: false, waitsForUnknown: true },
      skips,
    ],
    ['waited, for an unknown type', { named: { moved: true }, otherwise: false, waitsForUnknown: true }, waits],
    ['given it to otherwise', { named: { moved: true, charged: false }, otherwise: true }, { missing: 3 }],
  ])('is judged by a deployment of version 0.11 that would have %s', async (_, handlers, counts) => {
    await using loss = await afterLoss(broker)
    // Without the trigger, a heartbeat of the running replica does not record its own handlers again.
    await loss.billing.pool.query('alter table inbox_billing.relays disable trigger record_deployment')
    await loss.billing.pool.query('update inbox_billing.deployments set handlers = $1', [handlers])
    expect((await loss.verify()).counts).toMatchObject(counts)
  })
})

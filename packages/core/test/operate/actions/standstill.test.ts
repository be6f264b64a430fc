import { describe, expect, it, onTestFinished } from 'vitest'
import { overview } from '../../../src/entries/watch.ts'
import { fromPg } from '../../../src/index.ts'
import { consumerFixture, effect, labelOf, message, type Options } from '../../support/consumer-fixture.ts'

const orders = { topic: 'orders' }
const killedReplay = { reason: 'replay 60fc0b44-fb5a-4315-9d85-271cce6af7ba {"topic":"orders"}' }

/** An inbox that has handled these labels. Its replica is stopped, unless the test gives options for it. */
async function handled(labels: string, options?: Options) {
  const fixture = await consumerFixture()
  onTestFinished(() => fixture[Symbol.asyncDispose]())
  const replica = await fixture.started(options)
  await replica.store(labels.split(' ').map((label) => message(label)))
  await replica.drain()
  if (options === undefined) await replica.stop()
  const pauses = async (): Promise<unknown[]> =>
    (await fixture.pool.query<object>('select reason from inbox_billing.holds')).rows
  const pending = async (): Promise<string[]> =>
    Object.entries(await fixture.rows()).flatMap(([label, { status }]) => (status === 'pending' ? label : []))
  return { fixture, replica, operator: replica.operator({ actor: 'jane' }), pauses, pending }
}

describe('a replay in an inbox', () => {
  it('waits for a running handler and leaves out its key, and keeps a later event behind the replayed events', async () => {
    const [running, mayEnd] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()]
    const { fixture, replica, operator, pauses } = await handled('a1 b1', {
      handlerTimeoutMs: 30_000,
      handlers: {
        async orders(event, context) {
          if (labelOf(event) === 'a2') running.resolve()
          if (labelOf(event) === 'a2') await mayEnd.promise
          await effect(event, context)
        },
      },
    })
    await replica.store([message('a2')])
    await running.promise
    const waiting = Promise.withResolvers<void>()
    const replay = operator.replay(orders, { onProgress: ({ phase }) => phase === 'wait' && waiting.resolve() })
    await Promise.race([waiting.promise, replay])
    await replica.store([message('b2')])
    // The handler ends only when the replay has had time to pass its wait for the replicas.
    const isOld = `select from inbox_billing.holds where held_at < now() - interval '5.5 s' union all select from inbox_billing.audit`
    await expect.poll(async () => (await fixture.pool.query(isOld)).rowCount, { timeout: 20_000 }).toBe(1)
    mayEnd.resolve()
    expect(await replay).toMatchObject({ changed: 1, leftOut: 1 })
    await expect.poll(async () => (await fixture.effects()).slice(2), { timeout: 10_000 }).toEqual(['a2', 'b1', 'b2'])
    expect(await pauses()).toEqual([])
  })

  it('changes whole keys, so that an interruption leaves no key with only its older events', async () => {
    const { operator, pending, pauses } = await handled('a1 b1 a2 b2 a3 b3')
    const stop = new AbortController()
    function onProgress({ phase }: { phase: string }): void {
      if (phase === 'change') stop.abort()
    }
    expect(await operator.replay(orders, { batchSize: 2, signal: stop.signal, onProgress })).toMatchObject({
      finished: false,
    })
    expect([await pending(), await pauses()]).toEqual([['a1', 'a2', 'a3'], []])
  })

  it('ends its pause after an error, and never ends the pause of an operator', async () => {
    const { operator, pauses } = await handled('a1 b1')
    function onProgress({ phase }: { phase: string }): void {
      if (phase === 'change') throw new Error('enough')
    }
    await expect(operator.replay(orders, { batchSize: 1, onProgress })).rejects.toThrow('enough')
    expect(await pauses()).toEqual([])
    await operator.pause(orders, { reason: 'a wrong price' })
    expect(await operator.replay(orders)).toMatchObject({ changed: 1 })
    expect(await pauses()).toEqual([{ reason: 'a wrong price' }])
  })

  it('leaves a pause that status names if it is killed, and refuses another replay until someone resumes', async () => {
    const { fixture, operator } = await handled('a1')
    await operator.pause(orders, killedReplay)
    const { verdict } = await overview({ client: fromPg(fixture.pool), schema: 'inbox_billing' })
    expect(verdict.problems.find(({ cause }) => cause === 'paused')).toMatchObject({
      sentence: expect.stringContaining('jane began a replay in the topic orders') as string,
      action: expect.stringContaining('inorder resume --topic orders --consumer billing') as string,
    })
    await expect(operator.replay(orders)).rejects.toThrow('A replay has paused the topic orders')
    await operator.resume(orders)
    expect(await operator.replay(orders)).toMatchObject({ changed: 1 })
  })

  it('gives its pause to an operator who pauses the topic meanwhile', async () => {
    const { operator, pauses } = await handled('a1')
    await operator.pause(orders, killedReplay)
    expect(await operator.pause(orders, { reason: 'a wrong price' })).toMatchObject({ changed: true })
    expect(await pauses()).toEqual([{ reason: 'a wrong price' }])
  })

  it.each([
    ['Inorder', 'The consumer waits for a backfill of the topic orders'],
    ['joe', 'A backfill has paused the topic orders'],
  ])('is refused while %s has paused the topic for a backfill', async (actor, refusal) => {
    const { replica, operator, pauses, pending } = await handled('a1')
    await replica.operator({ actor }).pause(orders, { reason: 'backfill' })
    await expect(operator.replay({ ids: ['1'] }, { onlyInOrder: false })).rejects.toThrow(refusal)
    expect([await pending(), await pauses()]).toEqual([[], [{ reason: 'backfill' }]])
  })
})

describe('an action that cannot be undone', () => {
  it.each(['erase', 'discard', 'replay'] as const)('%s refuses a key without its topic', async (verb) => {
    const { operator } = await handled('a1')
    const filter = verb === 'discard' ? ({ key: 'a', status: 'held' } as const) : { key: 'a' }
    await expect(operator[verb](filter)).rejects.toThrow(/filter.topic.* is required with a key/)
  })

  it('takes a number as its key', async () => {
    const { fixture, operator } = await handled('a1 b1')
    await fixture.pool.query("update inbox_billing.events set key = '7' where key = 'a'")
    expect(await operator.erase({ ...orders, key: 7n })).toMatchObject({ changed: 1 })
    expect(await operator.erase({ ...orders, key: 7 })).toMatchObject({ changed: 0 })
  })
})

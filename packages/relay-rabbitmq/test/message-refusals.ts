import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { exampleEvent as event } from '@inorder/conformance'
import { describe, expect, test } from 'vitest'
import { addUser, type Bench, eventually, idsOf, publish, publishUntilAcknowledged, run } from './fixture.ts'

/** Tests of events that a server with these limits refuses, and of the events next to them. */
export function messageRefusals(
  { server, observer, connected }: Bench,
  { maxMessageBytes, frameBytes }: { readonly maxMessageBytes: number; readonly frameBytes: number },
): void {
  const { channel } = observer
  const as = (login: string): string => server.url.replace('guest:guest', login)
  /** What the control program lists, without the names of the columns. */
  const rows = async (...command: string[]): Promise<string[]> =>
    (await server.ctl(...command)).trim().split('\n').slice(1)

  describe('a message that RabbitMQ refuses, without a loss for others:', () => {
    test.each([
      ['the default exchange', '', /INORDER_BROKER_EXCHANGE\b/],
      ['a function for the exchange', () => 'shop', /INORDER_BROKER_EXCHANGES/],
    ])('a new publisher with %s says that it has checked nothing', async (_, exchange, variable) => {
      const { ok, findings } = await (await connected({ exchange })).check()
      expect([ok, findings]).toMatchObject([true, [{ severity: 'warning', what: 'No exchange or queue was checked' }]])
      expect(findings[0]?.fix).toMatch(variable)
    })

    test('a missing exchange is named and retried, and others continue', async () => {
      await observer.createQueue('shop.orders')
      await channel.assertExchange('shop', 'topic')
      await channel.bindQueue('shop.orders', 'shop', 'orders')
      const publisher = await connected({ exchange: ({ type }) => type ?? '', exchanges: ['shop'] })
      const [lost, good] = [event({ type: 'missing' }), event({ type: 'shop' })]
      const [bad, fine] = await Promise.all([publish(publisher, [lost]), publish(publisher, [good])])
      expect(bad.failure).toMatchObject({ kind: 'unavailable', destination: 'missing/orders' })
      expect(String(bad.failure?.cause)).toContain('Cannot publish to the exchange missing. Declare it')
      expect(fine.acknowledged).toBe(1)
      expect((await publisher.check()).findings.map(({ what }) => what)).toEqual([
        expect.stringContaining('Cannot publish to the exchange missing'),
      ])
      await channel.assertExchange('missing', 'fanout')
      await channel.bindQueue('shop.orders', 'missing', '')
      await publishUntilAcknowledged(publisher, [lost])
      expect(await observer.eventIds('shop.orders')).toEqual(idsOf([good, lost]))
      expect(await publisher.check()).toEqual({ ok: true, findings: [] })
      await channel.deleteExchange('missing')
      expect(await publisher.check()).toMatchObject({ ok: false, findings: [{ severity: 'error' }] })
    })

    test('the default exchange is not looked up, which the server would log as an error', async () => {
      await observer.createQueue('unlogged')
      await publishUntilAcknowledged(await connected(), run(1, { topic: 'unlogged' }))
      await server.ctl('eval', 'logger:error("end of the test").')
      const log = (): string => readFileSync(join(server.folder, 'server.log'), 'utf8')
      await expect.poll(log).toContain('end of the test')
      expect(log()).not.toContain('operation not permitted on the default exchange')
    })

    // Documented for RabbitMQ: An event without a queue is not dropped.
    test('a missing queue is an outage of its destination, and check names it', async () => {
      await observer.createQueue('here')
      const publisher = await connected()
      const [bad, fine] = await Promise.all([
        publish(publisher, [event({ topic: 'not-here' })]),
        publish(publisher, [event({ topic: 'here' })]),
      ])
      expect(bad.failure).toMatchObject({ kind: 'unavailable', destination: 'not-here' })
      expect(String(bad.failure?.cause)).toContain('No queue is bound for not-here. Bind one')
      expect(fine.acknowledged).toBe(1)
      expect((await publisher.check()).findings).toMatchObject([
        { severity: 'error', what: expect.stringContaining('Cannot publish to the queue not-here') as string },
      ])
    })

    test('a user without write permission is an outage of that destination only, by the second attempt at the latest', async () => {
      await addUser(server, 'reader', 'secret', '^inorder.*', '^open$', '.*')
      for (const exchange of ['open', 'closed']) {
        await channel.assertExchange(exchange, 'fanout')
        await observer.createQueue(`of-${exchange}`)
        await channel.bindQueue(`of-${exchange}`, exchange, '')
      }
      const publisher = await connected({ url: as('reader:secret'), exchange: ({ topic }) => topic })
      const denied = Array.from({ length: 5 }, (_, n) => event({ topic: 'closed', key: `k${n}` }))
      const allowed = run(20, { topic: 'open' })
      const going = publishUntilAcknowledged(publisher, allowed)
      await Promise.all(denied.map((one) => publish(publisher, [one])))
      const again = await Promise.all(denied.map((one) => publish(publisher, [one])))
      for (const { failure } of again) {
        expect(failure).toMatchObject({ kind: 'unavailable', destination: 'closed/closed' })
        expect(String(failure?.cause)).toContain('This user may not publish to closed/closed: ')
      }
      expect(await going).toEqual([])
      expect((await publisher.check()).findings).toMatchObject([
        { severity: 'error', fix: 'Grant the user the write permission on the exchange' },
      ])
      await server.ctl('set_permissions', 'reader', '^inorder.*', '.*', '.*')
      await Promise.all(denied.map((one) => publishUntilAcknowledged(publisher, [one])))
      expect(new Set(await observer.eventIds('of-closed'))).toEqual(new Set(idsOf(denied)))
      expect(await publisher.check()).toEqual({ ok: true, findings: [] })
    })

    test('a forbidden routing key delays others on its exchange at most once', async () => {
      await addUser(server, 'clerk', 'secret', '^inorder.*', '.*', '.*')
      await channel.assertExchange('ledger', 'topic')
      await server.ctl('set_topic_permissions', 'clerk', 'ledger', '^public', '.*')
      await observer.createQueue('books')
      await channel.bindQueue('books', 'ledger', '#')
      const publisher = await connected({ url: as('clerk:secret'), exchange: 'ledger' })
      const secret = Array.from({ length: 30 }, (_, n) => event({ topic: 'secret', key: `s${n}` }))
      const lanes = Array.from({ length: 10 }, (_, n) => run(5, { topic: 'public', key: `p${n}` }))
      const failures = lanes.map((lane) => publishUntilAcknowledged(publisher, lane))
      for (const one of secret) await publish(publisher, [one])
      for (const each of await Promise.all(failures)) expect(each.filter((kind) => kind !== 'unknown')).toEqual([])
      const ids = await observer.eventIds('books')
      for (const lane of lanes) {
        const seen = [...new Set(ids)].filter((id) => idsOf(lane).includes(id))
        expect(seen).toEqual(idsOf(lane))
      }
      expect((await publish(publisher, secret)).failure).toMatchObject({
        kind: 'unavailable',
        destination: 'ledger/secret',
      })
    })

    test('one that is too large for the server fails permanently, and those next to it arrive in order', async () => {
      await observer.createQueue('sizes')
      const publisher = await connected()
      const fits = event({ topic: 'sizes', key: 'fits', payload: Buffer.alloc(maxMessageBytes) })
      const large = event({ topic: 'sizes', key: 'large', payload: Buffer.alloc(maxMessageBytes + 1) })
      const alone = await publish(publisher, [large])
      expect(alone.failure?.kind).toBe('permanent')
      expect(String(alone.failure?.cause)).toContain('Set maxEventBytes to the max_message_size of the server')
      const lanes = Array.from({ length: 8 }, (_, n) => run(10, { topic: 'sizes', key: `k${n}` }))
      const failures = lanes.map((lane) => publishUntilAcknowledged(publisher, lane))
      const another = { ...large, eventId: event().eventId }
      const kinds: (string | undefined)[] = []
      for (let time = 0; time < 3 && kinds.at(-1) !== 'permanent'; time++)
        kinds.push((await publish(publisher, [another])).failure?.kind)
      expect(kinds.at(-1)).toBe('permanent')
      await Promise.all(failures)
      await publishUntilAcknowledged(publisher, [fits])
      const ids = [...new Set(await observer.eventIds('sizes'))]
      for (const lane of lanes) expect(ids.filter((id) => idsOf(lane).includes(id))).toEqual(idsOf(lane))
      expect(ids).toContain(fits.eventId)
      expect(ids).not.toContain(large.eventId)
    })

    test('one that is too large for the server leaves the others of its key in order, even with several in flight', async () => {
      await observer.createQueue('in-flight')
      const publisher = await connected({ maxRunInFlight: 10 })
      const small = run(11, { topic: 'in-flight' })
      const large = event({ topic: 'in-flight', payload: Buffer.alloc(maxMessageBytes + 1) })
      let rest = [...small.slice(0, 4), large, ...small.slice(4)]
      for (let tries = 0; rest.length > 0 && tries < 30; tries++) {
        const { acknowledged, failure } = await publish(publisher, rest)
        // A relay continues behind a failed event.
        rest = rest.slice(acknowledged + (failure?.kind === 'permanent' ? 1 : 0))
      }
      expect(rest).toEqual([])
      expect([...new Set(await observer.eventIds('in-flight'))]).toEqual(idsOf(small))
    })

    test('an invalid one is refused before it is sent: no channel closes and the others arrive', async () => {
      await channel.assertExchange('lengths', 'fanout')
      await observer.createQueue('any-length')
      await channel.bindQueue('any-length', 'lengths', '')
      const others = await rows('list_connections', 'pid')
      const publisher = await connected({ exchange: 'lengths', maxEventBytes: 100_000 })
      await publishUntilAcknowledged(publisher, [event({ topic: 'first' })])
      // The server may still list those of a publisher that an earlier test closed.
      const own = (await rows('list_connections', 'pid')).filter((connection) => !others.includes(connection))
      const channels = async (): Promise<string[]> =>
        (await rows('list_channels', 'connection', 'pid')).filter((row) => own.some((each) => row.startsWith(each)))
      const opened = await channels()
      expect(opened).not.toEqual([])
      const emoji = '\u{1F600}'
      const fitting = [
        { topic: 'x'.repeat(255) },
        { topic: emoji.repeat(63) },
        { payload: Buffer.alloc(100_000, 1) },
        { payload: Buffer.alloc(0) },
        { payload: null },
        { key: 'k'.repeat(1024) },
        { key: `key of \u{1F600} and #.*/"'` },
        { headers: { 'x-delivery-count': '7', constructor: 'x', '!': 'y', empty: '', [emoji]: emoji } },
        { headers: { a: 'x'.repeat(frameBytes - 3000) } },
      ].map((part) => event(part))
      const unfit = [
        { topic: 'x'.repeat(256) },
        { topic: emoji.repeat(64) },
        { payload: Buffer.alloc(100_001) },
        { headers: { CC: 'x' } },
        { headers: { ['x'.repeat(300)]: 'x' } },
        { headers: { a: 'x'.repeat(frameBytes) } },
        { headers: JSON.parse('{"__proto__":"x"}') as Record<string, string> },
      ].map((part) => event(part))
      const results = await Promise.all([...unfit, ...fitting].map((one) => publish(publisher, [one])))
      expect(results.map(({ failure }) => failure?.kind)).toEqual([
        ...unfit.map(() => 'permanent'),
        ...fitting.map(() => undefined),
      ])
      expect(await channels()).toEqual(opened)
      const arrived = (await observer.read('any-length')).slice(1)
      expect(new Set(idsOf(arrived))).toEqual(new Set(idsOf(fitting)))
      for (const sent of fitting) {
        const { eventId, payload, key, headers, topic } = sent
        expect(arrived.find((one) => one.eventId === eventId)).toMatchObject({ payload, key, headers, topic })
      }
    })

    test('one without an exchange name is not sent, and may be retried', async () => {
      const publisher = await connected({ exchange: ({ type }) => type as string })
      const result = await publish(publisher, [event({ type: null })])
      expect(result.failure?.kind).toBe('unknown')
      expect(String(result.failure?.cause)).toContain('The option exchange must return a string, got null')
    })

    test('a full queue that rejects is an outage of its destination: no attempt is counted, and it recovers in order', async () => {
      await observer.createQueue('full', { arguments: { 'x-max-length': 2, 'x-overflow': 'reject-publish' } })
      await observer.createQueue('roomy')
      const publisher = await connected()
      const events = run(6, { topic: 'full' })
      const result = await publish(publisher, events)
      expect(result.acknowledged).toBe(2)
      expect(result.failure).toMatchObject({ kind: 'unavailable', destination: 'full' })
      expect(String(result.failure?.cause)).toContain('a queue behind it is full')
      expect((await publish(publisher, [event({ topic: 'roomy' })])).acknowledged).toBe(1)
      const going = publishUntilAcknowledged(publisher, events.slice(2))
      await eventually('everything was read', async () => (await observer.read('full')).length === 6)
      await going
      expect(await observer.eventIds('full')).toEqual(idsOf(events))
    })
  })
}

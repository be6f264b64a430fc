import { AsyncLocalStorage } from 'node:async_hooks'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { z } from 'zod'
import { createOutbox, defineEvents, type EventInput, type Outbox } from '../../../src/index.ts'
import { sqlState } from '../../../src/postgres/connection/sql-state.ts'
import { gate } from '../../support/gate.ts'
import { event, type Features, type OpenLibrary, openShop, type Shop } from './library.ts'

const reason = new Error('no stock')
const refused = { ...event, topic: '' }

/** Returns one object that forwards to the transaction of the current request, as a framework injects it. */
function injectedTransaction(current: AsyncLocalStorage<object>, kind: string): unknown {
  const real = (): object => current.getStore() ?? {}
  return new Proxy(kind === 'function' ? () => undefined : {}, {
    has: (_, name) => name in real(),
    getPrototypeOf: () => Reflect.getPrototypeOf(real()),
    get(_, name) {
      const member: unknown = Reflect.get(real(), name)
      return typeof member === 'function'
        ? new Proxy(member, { apply: (call, __, given) => Reflect.apply(call, real(), given) as unknown })
        : member
    },
  })
}

async function takePayloads(shop: Shop): Promise<unknown[]> {
  const { rows } = await shop.admin.query<{ payload: unknown }>(
    `select convert_from(payload, 'UTF8')::json payload from outbox.events order by id`,
  )
  await shop.take()
  return rows.map(({ payload }) => payload)
}

/** Calls of `enqueue` that overlap, in one transaction of the library or in the transactions of several requests. */
export function overlapPromises(open: OpenLibrary, { savepoints, withHook }: Features): void {
  let shop: Shop
  let serialized: Outbox
  let injected: unknown
  const current = new AsyncLocalStorage<object>()
  beforeAll(async () => {
    shop = await openShop(open)
    serialized = createOutbox({ client: shop.library.client, serializeWrites: true })
  })
  afterAll(() => serialized.close().then(() => shop[Symbol.asyncDispose]()))

  const request = (work: () => Promise<unknown>): Promise<unknown> =>
    shop.library.begin(async (tx) => {
      injected ??= injectedTransaction(current, typeof tx)
      await current.run(tx as object, work)
    })
  const book = (key: string, payload: string): Promise<unknown> =>
    serialized.enqueue(injected, { ...event, key, payload })

  /** Begins a request that holds the key 7 and a request that waits for that key. The first request then continues with `more`. */
  async function whileOneWaits(more: () => Promise<unknown>, waiting = () => book('7', 'waited')): Promise<string[]> {
    const waiters = `from pg_stat_activity where datname = current_database() and wait_event = 'advisory'`
    // PostgreSQL cannot see a deadlock in our own waits, so a failed test would keep its connections for ever.
    onTestFinished(async () => {
      await shop.admin.query(`select pg_cancel_backend(pid) ${waiters}`)
    })
    const [holds, waits] = [gate(), gate()]
    const first = request(() =>
      book('7', 'held')
        .then(holds.open)
        .then(() => waits.opened)
        .then(more),
    )
    await Promise.race([holds.opened, first])
    const ends = Promise.allSettled([first, request(waiting)])
    await expect.poll(async () => (await shop.admin.query(`select ${waiters}`)).rowCount).toBe(1)
    waits.open()
    return (await ends).map(({ status }) => status)
  }

  it('with serializeWrites, they are stored in the order of the calls', async () => {
    const payloads = Array.from({ length: 30 }, (_, index) => index)
    async function enqueueAll(tx: unknown): Promise<void> {
      // Every third call comes from an outbox without that option.
      await Promise.all(
        payloads.map((payload) => (payload % 3 === 2 ? shop.outbox : serialized).enqueue(tx, { ...event, payload })),
      )
    }
    await shop.library.begin(enqueueAll)
    await request(() => enqueueAll(injected))
    await serialized.transaction(shop.library.db, enqueueAll)
    expect(await takePayloads(shop)).toEqual([...payloads, ...payloads, ...payloads])
  })

  if (withHook !== undefined)
    it('if one is refused while a hook delays another, the next transaction on the connection gets no event', async () => {
      // The hook lets the application's own statements pass, and delays the insert for longer than a rollback and a begin take.
      const delays = { next: false, ended: Promise.resolve<unknown>(undefined) }
      function hook(): Promise<unknown> {
        if (!delays.next) return Promise.resolve()
        delays.next = false
        return (delays.ended = shop.admin.query('select pg_sleep(0.2)'))
      }
      await using hooked = await openShop(withHook(hook), 1)
      const request = hooked.library.begin(async (tx) => {
        delays.next = true
        await Promise.all([event, refused].map((each) => hooked.outbox.enqueue(tx, each)))
      })
      await expect(request).rejects.toMatchObject({ code: 'EVENT_INVALID' })
      await hooked.library.begin(async (tx) => {
        await delays.ended
        await hooked.library.insertOrder(tx, 1)
      })
      expect(await hooked.take()).toEqual({ orders: 1, events: 0 })
    })

  it('if the first call meets a deadlock, the application gets that error, so that it can retry', async () => {
    await using own = await openShop(open)
    await own.admin.query(`create function deadlock() returns trigger language plpgsql as 'begin raise deadlock_detected; end';
      create trigger deadlock before insert on outbox.events for each row execute function deadlock()`)
    let first: unknown
    const request = own.library.begin(async (tx) => {
      const calls = [1, 2, 3].map((payload) => own.outbox.enqueue(tx, { ...event, payload }))
      first = await Promise.all(calls).catch((error: unknown) => error)
      await Promise.allSettled(calls)
      throw reason
    })
    await expect(request).rejects.toThrow()
    expect(sqlState(first)).toBe('40P01')
  })

  it('a call that waits for its key holds up no other request behind one injected object', {
    timeout: 20_000,
  }, async () => {
    const ends = await whileOneWaits(
      () => current.exit(() => request(() => book('8', 'other key'))).then(() => book('7', 'held again')),
      () => Promise.all([book('7', 'waited'), book('9', 'followed')]),
    )
    expect(ends).toEqual(['fulfilled', 'fulfilled'])
    expect(await takePayloads(shop)).toEqual(['held', 'other key', 'held again', 'waited', 'followed'])
  })

  it('a call that waits for its event id holds up no other request behind one injected object', {
    timeout: 20_000,
  }, async () => {
    const repeated = { ...event, eventId: crypto.randomUUID(), payload: 'repeated' }
    const waiters = `from pg_stat_activity where datname = current_database() and wait_event = 'transactionid'`
    onTestFinished(async () => {
      await shop.admin.query(`select pg_cancel_backend(pid) ${waiters}`)
    })
    let second: Promise<unknown> | undefined
    await request(async () => {
      await shop.outbox.enqueue(injected, repeated)
      second = current.exit(() => request(() => shop.outbox.enqueue(injected, repeated)))
      await expect.poll(async () => (await shop.admin.query(`select ${waiters}`)).rowCount).toBe(1)
      await shop.outbox.enqueue(injected, { ...event, payload: 'next' })
    })
    await second
    expect(await takePayloads(shop)).toEqual(['repeated', 'next'])
  })

  it('a refused call rejects although another request waits for its key behind one injected object', {
    timeout: 20_000,
  }, async () => {
    expect(await whileOneWaits(() => serialized.enqueue(injected, refused))).toEqual(['rejected', 'fulfilled'])
    expect(await takePayloads(shop)).toEqual(['waited'])
  })

  it.each(['with', 'without', 'with two outboxes that do not use'])(
    '%s serializeWrites, no call succeeds as the duplicate of a row that a refused call takes back',
    async (way) => {
      const outbox = way === 'with' ? serialized : shop.outbox
      const [fresh, taken] = [1, 2].map((payload) => ({ ...event, eventId: crypto.randomUUID(), payload })) as [
        EventInput,
        EventInput,
      ]
      await shop.outbox.transaction(shop.library.db, (tx) => shop.outbox.enqueue(tx, { ...taken, payload: 'other' }))
      const expected: unknown[] = ['other']
      await shop.library.begin(async (tx) => {
        const [refusal, second] = await Promise.allSettled([
          outbox.enqueue(tx, [fresh, taken]),
          (way.includes('two') ? createOutbox({ client: shop.library.client }) : outbox).enqueue(tx, fresh),
        ])
        expect(refusal).toMatchObject({ reason: { code: 'EVENT_ID_CONFLICT' } })
        if (second.status === 'fulfilled') expected.push(1)
      })
      expect(await takePayloads(shop)).toEqual(expected)
    },
  )

  if (savepoints !== undefined) {
    const failSavepoint = (): Promise<void> =>
      expect(serialized.transaction(injected, () => Promise.reject(reason))).rejects.toBe(reason)

    it('a savepoint begins although another request waits for its key behind one injected object', {
      timeout: 20_000,
    }, async () => {
      expect(await whileOneWaits(failSavepoint)).toEqual(['fulfilled', 'fulfilled'])
      expect(await takePayloads(shop)).toEqual(['held', 'waited'])
    })

    it('the rollback of a savepoint keeps the event of an earlier call that was waiting for its key', async () => {
      const ends = await whileOneWaits(
        () => Promise.resolve(),
        () => Promise.all([book('7', 'waited'), failSavepoint()]),
      )
      expect(ends).toEqual(['fulfilled', 'fulfilled'])
      expect(await takePayloads(shop)).toEqual(['held', 'waited'])
    })
  }

  it.each([
    ['are sent at once', 'quick', 1],
    ['have an asynchronous schema', 'slow', 1],
    ['are followed by further calls', 'quick', 3],
  ] as const)(
    'if one is refused, the next transaction on the connection gets none of those that %s',
    async (_, type, inARow) => {
      await using narrow = await openShop(open, 1)
      const events = defineEvents(
        {
          quick: { key: String, schema: z.string() },
          slow: {
            key: String,
            schema: z.string().refine(() => narrow.admin.query('select pg_sleep(0.02)').then(() => true)),
          },
        },
        { topic: 'orders' },
      )
      await using typed = createOutbox({ client: narrow.library.client, events })
      const branches: Promise<unknown>[] = []
      async function enqueueInARow(tx: unknown): Promise<void> {
        for (let call = 0; call < inARow; call++) await typed.enqueue(tx, { type, payload: 'rolled back' })
      }
      const failing = narrow.library.begin(async (tx) => {
        branches.push(...[1, 2, 3, 4].map(() => enqueueInARow(tx)), narrow.outbox.enqueue(tx, refused))
        await Promise.all(branches)
      })
      const next = narrow.library.begin(async (tx) => {
        await typed.enqueue(tx, { type: 'quick', payload: 'next' })
        await Promise.allSettled(branches)
      })
      expect(await Promise.allSettled([failing, next])).toMatchObject([
        { reason: { code: 'EVENT_INVALID' } },
        { status: 'fulfilled' },
      ])
      expect(await takePayloads(narrow)).toEqual(['next'])
    },
  )
}

import { inspect } from 'node:util'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { createOutbox } from '../../../src/index.ts'
import { event, type OpenLibrary, openShop, type Shop } from './library.ts'

/** A value that is not an open transaction is refused with the fix, and nothing is written. */
export function refusalPromises(open: OpenLibrary): void {
  let shop: Shop
  beforeAll(async () => {
    shop = await openShop(open)
  })
  afterAll(() => shop[Symbol.asyncDispose]())

  it('is refused, with the call that opens a transaction', async () => {
    const nothing = { code: 'NOT_A_TRANSACTION', handles: [undefined, null, 'postgres://', 7, {}, Promise.resolve()] }
    const wrong: [string, unknown][] = nothing.handles.map((handle) => [nothing.code, handle])
    for (const [code, handle] of [...Object.values(shop.library.outside), ...wrong]) {
      await expect(shop.outbox.enqueue(handle, event)).rejects.toMatchObject({
        name: 'OutboxError',
        code,
        message: expect.stringMatching(/outbox\.transaction\(\w+, \(tx\) => \.\.\.\)/) as string,
      })
      await expect(shop.outbox.enqueue(handle, [])).rejects.toMatchObject({ code })
    }
    expect(await shop.take()).toEqual({ orders: 0, events: 0 })
  })

  it.each(["the library's own transaction", 'outbox.transaction'])('is refused after the end of %s', async (which) => {
    const begin = async (work: (tx: unknown) => Promise<void>): Promise<unknown> =>
      which === 'outbox.transaction' ? shop.outbox.transaction(shop.library.db, work) : shop.library.begin(work)
    for (const end of ['commit', 'rollback']) {
      let kept: unknown
      await begin((tx) => {
        kept = tx
        return end === 'commit' ? Promise.resolve() : Promise.reject(new Error('no stock'))
      }).catch(() => undefined)
      await expect(shop.outbox.enqueue(kept, event)).rejects.toMatchObject({ code: 'NOT_IN_TRANSACTION' })
    }
    expect(await shop.take()).toEqual({ orders: 0, events: 0 })
  })

  it('is refused when the transaction has already failed', async () => {
    const work = shop.library.begin(async (tx) => {
      await shop.library.run(tx, 'select 1 / 0').catch(() => undefined)
      await expect(shop.outbox.enqueue(tx, event)).rejects.toMatchObject({
        code: 'NOT_IN_TRANSACTION',
        message: expect.stringContaining('already failed') as string,
      })
    })
    // Some libraries report the commit of a failed transaction, some do not.
    await work.catch(() => undefined)
    expect(await shop.take()).toEqual({ orders: 0, events: 0 })
  })

  it('an invalid event leaves the transaction usable', async () => {
    await shop.library.begin(async (tx) => {
      await expect(shop.outbox.enqueue(tx, { ...event, topic: '' })).rejects.toMatchObject({ code: 'EVENT_INVALID' })
      await shop.library.insertOrder(tx, 1)
      await shop.outbox.enqueue(tx, event)
    })
    expect(await shop.take()).toEqual({ orders: 1, events: 1 })
  })

  it('an event that the server refuses leaves no payload in the error', async () => {
    await shop.admin.query(`create function refuse() returns trigger language plpgsql as $$ begin raise 'closed today'; end $$;
create trigger refuse before insert on outbox.events for each row when (new.topic = 'closed') execute function refuse()`)
    const refused = { ...event, topic: 'closed', payload: 'personal' }
    const error = await shop.outbox
      .transaction(shop.library.db, (tx) => shop.outbox.enqueue(tx, refused))
      .catch((thrown: unknown) => thrown)
    const shown = inspect(error, { depth: 8 })
    expect(shown).toContain('closed today')
    expect(shown).not.toMatch(/personal|70 ?65 ?72 ?73 ?6f/)
  })

  it('a missing schema is reported with its remedy', async () => {
    const elsewhere = createOutbox({ client: shop.library.client, schema: 'nowhere' })
    const payload = 'personal'
    const work = elsewhere.transaction(shop.library.db, (tx) => elsewhere.enqueue(tx, { ...event, payload }))
    await expect(work).rejects.toMatchObject({
      code: 'SCHEMA_MISSING',
      message: expect.stringContaining('outbox.migrate()') as string,
    })
    await expect(work).rejects.not.toThrow(new RegExp(`${payload}|${Buffer.from(payload).toString('hex')}`))
    await elsewhere.close()
  })
}

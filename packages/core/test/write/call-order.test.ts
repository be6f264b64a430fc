import pg from 'pg'
import { afterAll, afterEach, describe, expect, it } from 'vitest'
import { z } from 'zod'
import { createOutbox, defineEvents, fromPg } from '../../src/index.ts'
import { freshOutbox } from '../support/fresh-outbox.ts'
import { gate } from '../support/gate.ts'

// The folder fate/, transaction-promises.ts and overlap-promises.ts test overlapping calls with each database library.

const pool = new pg.Pool({ connectionString: await freshOutbox(), max: 1 })
const client = fromPg(pool)
afterEach(() => pool.query('delete from outbox.events'))
afterAll(() => pool.end())

async function keys(): Promise<string[]> {
  return (await pool.query<{ key: string }>('select key from outbox.events order by id')).rows.map(({ key }) => key)
}

describe('a schema that hangs', () => {
  function hangingOutbox() {
    const hanging = gate()
    const events = defineEvents(
      {
        quick: { key: String, schema: z.string() },
        hangs: { key: String, schema: z.string().refine(() => hanging.opened.then(() => true)) },
      },
      { topic: 'orders' },
    )
    return { outbox: createOutbox({ client, events }), endHang: hanging.open }
  }

  it('does not delay the next outbox.transaction on the same connection', { timeout: 20_000 }, async () => {
    const { outbox, endHang } = hangingOutbox()
    let late: Promise<unknown> | undefined
    const failing = outbox.transaction((tx) => {
      late = outbox.enqueue(tx, { type: 'hangs', payload: 'late' })
      return Promise.reject(new Error('no stock'))
    })
    await expect(failing).rejects.toThrow('no stock')
    await outbox.transaction((tx) => outbox.enqueue(tx, { type: 'quick', payload: 'next' }))
    endHang()
    await expect(late).rejects.toMatchObject({ code: 'NOT_IN_TRANSACTION' })
    await outbox.close()
    expect(await keys()).toEqual(['next'])
  })

  it('does not keep a refused call of the same transaction from rejecting', { timeout: 20_000 }, async () => {
    const { outbox, endHang } = hangingOutbox()
    const tx = await pool.connect()
    await tx.query('begin')
    const late = outbox.enqueue(tx, { type: 'hangs', payload: 'late' }).catch((error: unknown) => error)
    const refusal = await outbox.enqueue(tx, { type: 'quick', payload: 7 as never }).catch((error: unknown) => error)
    await tx.query('rollback')
    tx.release()
    endHang()
    expect([refusal, await late]).toMatchObject([{ code: 'EVENT_INVALID' }, { code: 'NOT_IN_TRANSACTION' }])
    expect(await keys()).toEqual([])
  })

  it("neither delays nor joins the application's next transaction on the same client", {
    timeout: 20_000,
  }, async () => {
    const { outbox, endHang } = hangingOutbox()
    const tx = await pool.connect()
    await tx.query('begin')
    const late = outbox.enqueue(tx, { type: 'hangs', payload: 'late' }).catch((error: unknown) => error)
    await tx.query('rollback')
    await tx.query('begin')
    await outbox.enqueue(tx, { type: 'quick', payload: 'next' })
    endHang()
    const refusal = await late
    await tx.query('commit')
    tx.release()
    expect(await keys()).toEqual(['next'])
    expect(refusal).toMatchObject({ code: 'NOT_IN_TRANSACTION' })
  })
})

it("the application's own transaction can commit after an asynchronous schema has refused an event", async () => {
  const schema = z.string().refine((payload) => Promise.resolve(payload === 'valid'))
  await using outbox = createOutbox({ client, events: defineEvents({ orders: { key: String, schema } }) })
  const tx = await pool.connect()
  await tx.query('begin')
  const refusal = await outbox.enqueue(tx, { type: 'orders', payload: 'invalid' }).catch((error: unknown) => error)
  await outbox.enqueue(tx, { type: 'orders', payload: 'valid' })
  await tx.query('commit').finally(() => tx.release())
  expect(refusal).toMatchObject({ code: 'EVENT_INVALID' })
  expect(await keys()).toEqual(['valid'])
})

it('a call that needs several statements keeps all its events before those of the next call', async () => {
  await using outbox = createOutbox({ client, maxPayloadBytes: 20_000_000 })
  const of = (key: string, bytes: number) => ({ topic: 'orders', key, payload: Buffer.alloc(bytes) })
  await outbox.transaction((tx) =>
    Promise.all([outbox.enqueue(tx, [of('a', 17_000_000), of('b', 17_000_000)]), outbox.enqueue(tx, of('c', 1))]),
  )
  expect(await keys()).toEqual(['a', 'b', 'c'])
})

it('a payload with 150,000 problems is refused like any other', async () => {
  await using outbox = createOutbox({
    client,
    events: defineEvents({ counted: { key: String, schema: z.array(z.number()) } }, { topic: 'stock' }),
  })
  const payload = Array.from({ length: 150_000 }, () => 'none') as never
  await expect(outbox.transaction((tx) => outbox.enqueue(tx, { type: 'counted', payload }))).rejects.toMatchObject({
    code: 'EVENT_INVALID',
  })
})

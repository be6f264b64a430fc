import pg from 'pg'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { createOutbox, type EventInput, fromPg } from '../../src/index.ts'
import { freshOutbox } from '../support/fresh-outbox.ts'

const traceparent = '00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01'

describe('traceContext', () => {
  let pool: pg.Pool
  beforeAll(async () => {
    pool = new pg.Pool({ connectionString: await freshOutbox() })
  })
  afterAll(() => pool.end())

  async function storedWith(
    traceContext: () => Record<string, string>,
    headers?: EventInput['headers'],
  ): Promise<unknown> {
    await using outbox = createOutbox({ client: fromPg(pool), traceContext })
    const event = { topic: 'orders', key: 'k', payload: 1, ...(headers === undefined ? {} : { headers }) }
    const [{ id } = { id: '' }] = await outbox.transaction(pool, (tx) => outbox.enqueue(tx, [event, event]))
    const { rows } = await pool.query<{ headers: unknown }>('select headers from outbox.events where id = $1', [id])
    return rows[0]?.headers
  }

  it('applies to every event of a call', async () => {
    expect(await storedWith(() => ({ traceparent }), { tenant: 'a' })).toEqual({ tenant: 'a', traceparent })
  })

  it('adds nothing without a trace', async () => {
    expect(await storedWith(() => ({}))).toEqual({})
  })

  it('does not replace a trace header of the caller, in upper or lower case', async () => {
    const given = { Traceparent: traceparent.replace('4bf', '5bf') }
    expect(await storedWith(() => ({ traceparent, tracestate: 'a=1' }), given)).toEqual(given)
  })

  it('refuses the call before any write when the header is invalid', async () => {
    await expect(storedWith(() => ({ 'outbox-id': '1' }))).rejects.toMatchObject({ code: 'EVENT_INVALID' })
  })
})

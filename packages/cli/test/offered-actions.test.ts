import { createOutbox, fromPg } from '@inorder/core'
import { handlerPublisher, transient } from '@inorder/core/handlers'
import { overview } from '@inorder/core/watch'
import { createDashboard } from '@inorder/dashboard'
import { describe, expect, it, onTestFinished } from 'vitest'
import { consumerFixture, labelOf } from '../../core/test/support/consumer-fixture.ts'
import { inorder } from './terminal.ts'

type Columns = Readonly<Record<string, string>>

const ended = { attempts: '3', failed_at: 'now()', last_error: `'Error: no such order'` }
const [held, failed] = [
  { ...ended, status: `'held'` },
  { ...ended, status: `'failed'` },
]
const published = { status: `'published'`, published_at: 'now()' }
const erased = { payload: 'null', last_error: `'The error text was erased with the content of the event'` }
const later = `now() + interval '1 hour'`

/** The first row is the event in question, and the other rows come behind it. `offers` are the verbs that must be among the offers. */
interface State {
  readonly rows: readonly Columns[]
  readonly offers: readonly string[]
  readonly only?: 'outbox' | 'inbox_billing'
  readonly needsRelay?: true
  readonly isPaused?: true
}

const states: Readonly<Record<string, State>> = {
  held: { rows: [held, {}], offers: ['requeue', 'discard', 'recover', 'listed'] },
  'held beside another': { rows: [held, { ...held, key: `'b'` }], offers: ['requeue'] },
  failed: { rows: [failed], offers: ['requeue', 'discard', 'recover', 'listed'] },
  'failed and overtaken': { rows: [failed, published], offers: ['discard'] },
  'failed and overtaken beside another': { rows: [failed, failed, published], offers: ['discard'] },
  'held and erased': { rows: [{ ...held, ...erased }], offers: ['discard'], only: 'outbox' },
  'failed and erased': { rows: [{ ...failed, ...erased }], offers: ['discard'], only: 'outbox' },
  published: { rows: [published], offers: ['replay'] },
  'published before another': { rows: [published, published], offers: [] },
  'published and erased': { rows: [{ ...published, ...erased }], offers: [] },
  skipped: { rows: [{ ...published, failed_at: 'now()' }], offers: ['skipped', 'replay'], only: 'inbox_billing' },
  scheduled: { rows: [{ status: `'scheduled'`, available_at: later }, published], offers: ['now', 'discard'] },
  paused: { rows: [{}], offers: ['resume'], isPaused: true },
  retrying: {
    rows: [{ attempts: '1', available_at: later, last_error: ended.last_error }],
    offers: ['now', 'discard', 'reschedule'],
    needsRelay: true,
  },
  'retrying without an attempt': {
    rows: [{ payload: `'transient'` }],
    offers: ['now', 'discard', 'reschedule'],
    needsRelay: true,
  },
}

async function stand(schema: string, needsRelay: boolean) {
  const fixture = await consumerFixture()
  onTestFinished(() => fixture[Symbol.asyncDispose]())
  const client = fromPg(fixture.pool)
  const outbox = createOutbox({ client })
  onTestFinished(() => outbox.close())
  await outbox.migrate()
  const tries: string[] = []
  const handlers = {
    orders(event: { readonly payload: Uint8Array | null; readonly eventId: string }): void {
      tries.push(event.eventId)
      throw labelOf(event) === 'transient'
        ? transient(new Error('the tax service is down'))
        : new Error('no such order')
    },
  }
  const options = {
    leaseMs: 1500,
    backoffMinMs: 3_600_000,
    backoffMaxMs: 3_600_000,
    random: () => 0.99,
    onSignal: () => undefined,
  }
  if (needsRelay && schema === 'outbox')
    await outbox.relay({ publisher: handlerPublisher(handlers), ...options }).start()
  else if (needsRelay)
    await fixture.started({ handlers, leaseMs: 1500, backoffMinMs: 3_600_000, backoffMaxMs: 3_600_000 })
  const operator = (schema === 'outbox' ? outbox : fixture.replica()).operator({ actor: 'jane' })
  const dashboard = createDashboard({ client, schema, authorize: () => 'jane' })
  onTestFinished(() => dashboard.close())
  const page = async (path: string, init?: RequestInit): Promise<string> =>
    (await dashboard.fetch(new Request(`http://localhost/${path}`, init))).text()

  /** Leaves only the rows of this state, and resolves with the id of its first event. */
  async function bringAbout({ rows, isPaused, needsRelay: isRetrying }: State): Promise<string> {
    await operator.discard({ status: ['pending', 'scheduled', 'held', 'failed'] })
    await operator.resume({ topic: 'orders' })
    await operator.resume({ topic: 'orders', key: 'a' })
    await fixture.pool.query(`delete from ${schema}.events`)
    const ids: string[] = []
    for (const row of rows) {
      const all = { topic: `'orders'`, key: `'a'`, payload: `'{}'`, ...row }
      const insert = `insert into ${schema}.events (${Object.keys(all).join()}) values (${Object.values(all).join()}) returning id`
      ids.push((await fixture.pool.query<{ id: string }>(insert)).rows[0]?.id ?? '')
    }
    const id = ids[0] ?? ''
    if (isPaused) await operator.pause({ topic: 'orders' }, { reason: 'a test' })
    if (isRetrying)
      await expect.poll(() => operator.why({ id }), { timeout: 15_000 }).toMatchObject({ state: 'retrying' })
    return id
  }

  /** The forms and links of the pages, and the commands of the advice that change something. */
  async function offersFor(id: string): Promise<string[]> {
    const lists = ['held', 'failed'].map((state) => `events?state=${state}&cause=e`)
    const pages = await Promise.all(
      [`event?id=${id}`, 'failures', 'blocked', 'key?topic=orders&key=a', ...lists].map((path) => page(path)),
    )
    const links = pages.join().match(/(?<=(?:href|action)=")action\?[^"]*/g) ?? []
    const { verdict } = await overview({ client, schema })
    const advice = [await operator.why({ id }), ...verdict.problems].map(({ action }) => action).join()
    const commands =
      advice.match(/(?<=`)npx @inorder\/cli (?:requeue|discard|replay|reschedule|resume|erase)[^`]*/g) ?? []
    return [...new Set([...links.map((link) => link.replaceAll(/&(?:amp|#38);/g, '&')), ...commands])]
  }

  async function perform(offer: string): Promise<string> {
    if (offer.startsWith('action'))
      return page(offer, { method: 'POST', headers: { 'sec-fetch-site': 'same-origin' }, body: 'reason=a test' })
    const words = offer.split(' ')
    // The requeue of a group waits for a relay, so it is interrupted once it has requeued its first event.
    const { stdout, stderr } = await inorder(['--url', fixture.url, ...words.slice(2), '--yes'], {
      interruptAt: 'step 1',
      tty: true,
    })
    return stdout + stderr
  }

  const actions = async (): Promise<number> => (await fixture.pool.query(`table ${schema}.audit`)).rows.length
  return { bringAbout, offersFor, perform, actions, tries, page, pool: fixture.pool }
}

const verbOf = (offer: string): string | undefined => /(?:verb=|^npx @inorder\/cli )(\w+)/.exec(offer)?.[1]

describe.each(['outbox', 'inbox_billing'] as const)('in the schema %s', (schema) => {
  const cases = Object.entries(states).filter(([, { only = schema }]) => only === schema)

  it.each(cases)(
    'every action that a page or an advice offers changes something, if the event is %s',
    async (_, state) => {
      const { bringAbout, offersFor, perform, actions } = await stand(schema, state.needsRelay === true)
      const first = await offersFor(await bringAbout(state))
      expect(first.map(verbOf)).toEqual(expect.arrayContaining([...state.offers]))
      for (const index of first.keys()) {
        const offer = (await offersFor(await bringAbout(state)))[index] ?? ''
        const before = await actions()
        const answer = (await perform(offer)).replaceAll(/<style.*<\/style>|<[^>]*>/gs, '')
        await expect
          .poll(actions, { message: `${offer} has answered: ${answer}`, timeout: 5000 })
          .toBeGreaterThan(before)
      }
    },
  )

  it('retries and discards events beyond the 20 that a relay reports as retried without an attempt', async () => {
    const { perform, tries, page, pool } = await stand(schema, true)
    await pool.query(
      `insert into ${schema}.events (topic, key, payload) select 'orders', n % 30, 'transient' from generate_series(1, 60) n`,
    )
    const reported = `select jsonb_array_elements(state -> 'uncounted') ->> 'id' id from ${schema}.relays`
    await expect
      .poll(async () => [tries.length, (await pool.query(reported)).rowCount], { timeout: 15_000 })
      .toEqual([30, 20])
    const { rows } = await pool.query<{ id: string }>(
      `select n::text id from generate_series(1, 30) n except ${reported}`,
    )
    expect(await page(`event?id=${rows[0]?.id ?? ''}`)).toContain('verb=discard')
    expect(await perform(`npx @inorder/cli reschedule --topic orders --at now --schema ${schema}`)).toContain(
      '30 events changed',
    )
    await expect.poll(() => tries.length, { timeout: 15_000 }).toBe(60)
  })

  it('shows the error of an event that is retried without an attempt, and tries it at once on request', async () => {
    const { bringAbout, perform, tries, page, pool } = await stand(schema, true)
    const id = await bringAbout(states['retrying without an attempt'] as State)
    expect(await page('key?topic=orders&key=a')).toContain('the tax service is down')
    expect(await page(`event?id=${id}`)).not.toMatch(/It failed|No attempt failed/)
    const before = tries.length
    await perform(`action?verb=now&id=${id}`)
    await expect.poll(() => tries.length, { timeout: 10_000 }).toBe(before + 1)
    // With a later time, a repair or a backfill would take the event for a delayed event, and give it another place in its key.
    expect((await pool.query(`select from ${schema}.events where ready_at > created_at`)).rowCount).toBe(0)
  })
})

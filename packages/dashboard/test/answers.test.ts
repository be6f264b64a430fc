import { describe, expect, it } from 'vitest'
import { type DashboardFixture, dashboardFixture } from './dashboard-fixture.ts'

const plain = (page: { readonly text: string }): string => page.text.replaceAll(/<[^>]*>/g, ' ').replaceAll(/\s+/g, ' ')

async function insertHeld({ pool }: DashboardFixture, count: number, error: string): Promise<void> {
  await pool.query(`insert into outbox.events (topic, key, payload, status, attempts, failed_at, last_error)
    select 'orders', 'k' || nextval('outbox.audit_id_seq'), '{}', 'held', 1, now(), ${error} from generate_series(1, ${count}) n`)
}

describe('the page Failures', () => {
  it('shows several texts of a row, and says how many events its list leaves out', async () => {
    await using fixture = await dashboardFixture()
    await insertHeld(fixture, 30, `'No such customer: cus_' || n`)
    await insertHeld(fixture, 105, `'Error ' || translate(n::text, '0123456789', 'abcdefghij')`)
    const text = plain(await fixture.get('failures'))
    expect(text).toMatch(/This row has 30 different texts, such as: No such customer: cus_29/)
    expect(text).toContain('does not list 6 further events in 6 smaller groups')
    expect(text).not.toContain('Only the latest')
  })

  it('confirms the requeue of a group after its row has gone', async () => {
    await using fixture = await dashboardFixture()
    await insertHeld(fixture, 1, `'No such customer'`)
    const { groups } = await fixture.outbox.operator({ actor: 'jane' }).failures()
    await fixture.post({ verb: 'recover', group: groups[0]?.fingerprint ?? '' })
    const publish = `update outbox.events set status = 'published', published_at = now() where status = 'pending'`
    await expect.poll(async () => (await fixture.pool.query(publish)).rowCount).toBe(1)
    await expect
      .poll(async () => plain(await fixture.get('failures')))
      .toMatch(/The requeue ended at .*, with 1 event published. No such customer/)
  })
})

it('a requeue of a list gives the reason for an event that has failed after the preview', async () => {
  await using fixture = await dashboardFixture()
  await insertHeld(fixture, 2, `'No such customer'`)
  await fixture.pool.query(
    `update outbox.events set (created_at, ready_at, failed_at) = (select t, t, t from (select now() - interval '1 hour' t) past) where id = 1`,
  )
  const answer = await fixture.post({
    verb: 'listed',
    status: 'held',
    cause: 'customer',
    seen: String(Date.now() - 60_000),
  })
  expect(plain(answer)).toContain('Requeued 1 of 2 events. 1 event was left, because it failed after your preview')
})

it('the activity has the keys of a requeue, and no link to an empty page', async () => {
  await using fixture = await dashboardFixture()
  await insertHeld(fixture, 1, `'No such customer'`)
  const operator = fixture.outbox.operator({ actor: 'jane' })
  await operator.requeue({ ids: ['1'] })
  expect(await operator.audit({ limit: 1 })).toMatchObject({ rows: [{ keys: ['k1'] }], nextBefore: null })
})

it('a search for the id of a discarded event says who has discarded it', async () => {
  await using fixture = await dashboardFixture()
  await insertHeld(fixture, 1, `'No such customer'`)
  const operator = fixture.outbox.operator({ actor: 'jane' })
  const { event } = await operator.why({ id: '1' })
  await operator.discard({ ids: ['1'] })
  expect(plain(await fixture.get(`search?q=${event?.eventId ?? ''}`))).toContain(
    'jane discarded an event of the key k1',
  )
})

it('the page of a scheduled event does not promise that later events follow it', async () => {
  await using fixture = await dashboardFixture()
  await fixture.pool.query(
    `insert into outbox.events (topic, key, status, available_at) values ('orders', 'a', 'scheduled', now() + '1 day')`,
  )
  expect(plain(await fixture.get('event?id=1'))).toContain('Its key has not waited for it')
})

it('a read-only dashboard says why an action has no button', async () => {
  await using fixture = await dashboardFixture({ readOnly: true })
  expect(plain(await fixture.get('action?verb=pause&topic=orders'))).toContain('This dashboard is read-only')
})

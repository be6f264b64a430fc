import { randomUUID } from 'node:crypto'
import { contract } from '../../../../examples/orders/src/contract.ts'
import type { ScenarioPlan } from '../scenario-plan.ts'
import { order } from '../orders-fixture.ts'

/** Delays the next COMMIT on the server until the lock is released. The COMMIT has been sent by then. */
const slowCommit = `create function slow_commit() returns trigger language plpgsql as
  'begin perform pg_advisory_xact_lock(1); return null; end';
create constraint trigger slow_commit after insert on orders deferrable initially deferred
  for each row execute function slow_commit()`

export const apiDiesAfterCommit: ScenarioPlan = {
  name: 'api-dies-after-commit',
  fault: 'API process dies after COMMIT',
  outcome: 'The row is committed, the relay finds it at the next poll; the client asks again and gets the same order',
  async play(fixture) {
    const { account, pool } = fixture
    const [api, billing] = await Promise.all([
      fixture.start('api'),
      fixture.start('billing'),
      fixture.start('notifications'),
      fixture.start('relay'),
    ])
    await pool.query(slowCommit)
    const key = randomUUID()
    const holder = await pool.connect()
    let answer: string
    try {
      await holder.query('select pg_advisory_lock(1)')
      const lost = fixture.post('/orders', order, key).then(
        ({ status }) => `answer ${status}`,
        () => 'no answer',
      )
      account.say('POST /orders; the server holds the COMMIT that it was sent')
      await fixture.until(
        () =>
          fixture.value<number>(
            `select count(*)::int from pg_stat_activity where application_name = 'orders-api' and wait_event = 'advisory' and query ilike 'commit%'`,
          ),
        (waiting) => waiting === 1,
        'a COMMIT that waits',
      )
      account.say('kill -9 of the API, then the COMMIT continues')
      await api.kill()
      await holder.query('select pg_advisory_unlock(1)')
      answer = await lost
    } finally {
      // Ends the session, and with it the lock.
      holder.release(true)
    }
    account.find('the client gets no answer', answer, answer === 'no answer')
    await billing.heard(new RegExp(`^processed order.placed of ${key}`))
    await fixture.until(
      () => fixture.value<number>(`select count(*)::int from outbox.events where status = 'published'`),
      (published) => published === 1,
      'the row PUBLISHED',
    )
    const rows = await fixture.value<number>('select count(*)::int from orders where id = $1', [key])
    account.find('the order is committed', `${rows} order`, rows === 1)
    const ms = await fixture.value<number>(
      `select (extract(epoch from max(e.published_at) - max(pg_xact_commit_timestamp(o.xmin))) * 1000)::int
from outbox.events e, orders o`,
    )
    account.find('the relay publishes it', `${ms} ms after the COMMIT`, ms < contract.p99Ms)
    await fixture.start('api')
    const again = await fixture.post('/orders', order, key)
    account.find('the client asks again and gets the order', `status ${again.status}`, again.status === 200)
    const events = await fixture.value<number>('select count(*)::int from outbox.events')
    account.find('there is one event', `${events} rows`, events === 1)
    const { missing, doubled } = await fixture.proof()
    account.find('one invoice, one notice', `${missing} missing, ${doubled} doubled`, missing + doubled === 0)
  },
}

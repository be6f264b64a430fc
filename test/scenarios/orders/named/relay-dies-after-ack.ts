import type { ScenarioPlan } from '../scenario-plan.ts'
import { order } from '../orders-fixture.ts'

export const relayDiesAfterAck: ScenarioPlan = {
  name: 'relay-dies-after-ack',
  fault: 'Relay dies after the acknowledgement, before the UPDATE',
  outcome: 'The row is published again, and the consumers drop the duplicate by its event id',
  async play(fixture) {
    const { account, broker, pool } = fixture
    const [relay, billing, notifications] = await Promise.all([
      fixture.start('relay'),
      fixture.start('billing'),
      fixture.start('notifications'),
      fixture.start('api'),
    ])
    // Frozen, it does not take the row before the lock is on it.
    relay.pause()
    const { body } = await fixture.post('/orders', order)
    const { id } = body as { id: string }
    const holder = await pool.connect()
    try {
      await holder.query('begin')
      const { rows } = await holder.query<{ id: string }>('select id from outbox.events order by id for update')
      account.say(`row ${rows[0]?.id ?? ''} is locked, so that no relay can mark it PUBLISHED`)
      relay.resume()
      for (const row of rows) await relay.heard(new RegExp(`^the broker has row ${row.id}$`))
      for (const consumer of [billing, notifications])
        await consumer.heard(new RegExp(`^processed order.placed of ${id}`))
      account.say('kill -9 of the relay')
      await relay.kill()
      await fixture.until(
        () =>
          fixture.value<number>(`select count(*)::int from pg_stat_activity where application_name = 'orders-relay'`),
        (sessions) => sessions === 0,
        'the end of its sessions',
      )
    } finally {
      // Ends the session, which rolls back.
      holder.release(true)
    }
    const status = await fixture.value<string>(`select string_agg(distinct status, ' ') from outbox.events`)
    account.find('the row is still pending', status, status === 'pending')
    account.say('another relay is started; it waits until the lease of the first one has expired')
    await fixture.start('relay', 'relay-2')
    await fixture.until(
      () => fixture.value<number>(`select count(*)::int from outbox.events where status = 'published'`),
      (published) => published === 1,
      'the row PUBLISHED',
    )
    account.find('the row is PUBLISHED', 'by the other relay', true)
    if (broker.address.kind === 'sqs') account.say('the broker drops the duplicate')
    else
      for (const consumer of [billing, notifications]) {
        const [line] = await consumer.heard(/^dropped duplicates: \d+$/)
        account.find('a consumer drops the duplicate', line, true)
      }
    for (const name of ['billing', 'notifications'] as const) {
      const noted = await fixture.value<string>(`select string_agg(status, ' ') from inbox_${name}.events`, [], name)
      account.find(`the inbox of ${name} has it once`, noted, noted === 'published')
    }
    const { missing, doubled } = await fixture.proof()
    account.find('one invoice, one notice', `${missing} missing, ${doubled} doubled`, missing + doubled === 0)
  },
}

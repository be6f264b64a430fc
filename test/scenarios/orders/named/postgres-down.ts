import { randomUUID } from 'node:crypto'
import type { ScenarioPlan } from '../scenario-plan.ts'
import { order } from '../orders-fixture.ts'

export const postgresDown: ScenarioPlan = {
  name: 'postgres-down',
  fault: 'PostgreSQL down during POST /orders',
  outcome: '503 to the client, nothing is written; everything recovers when the database is back',
  async play(fixture) {
    const { account, postgres } = fixture
    const [relay, billing, watch] = await Promise.all([
      fixture.start('relay'),
      fixture.start('billing'),
      fixture.start('watch'),
      fixture.start('notifications'),
      fixture.start('api'),
    ])
    await fixture.post('/orders', order)
    await billing.heard(/^processed order.placed/)
    account.say('kill -9 of PostgreSQL')
    await postgres.kill()
    const key = randomUUID()
    const refused = await fixture.post('/orders', order, key)
    account.find('the client gets 503', `${refused.status} ${JSON.stringify(refused.body)}`, refused.status === 503)
    await watch.heard(/^PAGE on-call: the database is away/)
    account.find('an operator is paged', 'paged by the watch', true)
    account.say('PostgreSQL is started again')
    await postgres.restart()
    const written = await fixture.value<string>(
      `select (select count(*) from orders) || ' order, ' || (select count(*) from outbox.events) || ' rows'`,
    )
    account.find('nothing was written', written, written === '1 order, 1 rows')
    const again = await fixture.post('/orders', order, key)
    account.find('the client tries again', again.status, again.status === 201)
    const [line] = await billing.heard(new RegExp(`^processed order.placed of ${key}`))
    account.find('the API, the relay and the consumers continue', line, true)
    await relay.heard(/^the database is back$/)
    await watch.heard(/^over: the database is away/)
    const { missing, doubled } = await fixture.proof()
    account.find('one invoice, one notice for each', `${missing} missing, ${doubled} doubled`, missing + doubled === 0)
  },
}

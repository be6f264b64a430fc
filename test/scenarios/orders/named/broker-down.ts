import { contract } from '../../../../examples/orders/src/contract.ts'
import type { ScenarioPlan } from '../scenario-plan.ts'
import { order, type OrdersFixture } from '../orders-fixture.ts'

const orders = 5

export const brokerDown: ScenarioPlan = {
  name: 'broker-down',
  fault: 'Broker down when the order commits',
  outcome: 'Rows stay pending without spending an attempt; all of them are published when the broker is back',
  async play(fixture) {
    const { account, broker } = fixture
    const [relay, watch, billing] = await Promise.all([
      fixture.start('relay'),
      fixture.start('watch'),
      fixture.start('billing'),
      fixture.start('notifications'),
      fixture.start('api'),
    ])
    await fixture.post('/orders', order)
    await billing.heard(/^processed order.placed/)
    // Billing may have it before the broker's answer reached the relay, and an answer that is lost leaves one row more.
    await fixture.until(
      () => fixture.value<number>(`select count(*)::int from outbox.events where status = 'pending'`),
      (pending) => pending === 0,
      'the acknowledgement of the first order',
    )
    account.say('the broker is stopped')
    await broker.outage(async () => {
      const answers = []
      for (let n = 1; n <= orders; n++) answers.push((await fixture.post('/orders', order)).status)
      account.find(
        'the API still answers 201',
        answers.join(' '),
        answers.every((status) => status === 201),
      )
      // The emulator of SQS is only frozen, which the relay notices much later.
      if (broker.address.kind !== 'sqs') await relay.heard(/^the broker is unavailable/)
      const waiting = await fixture.value<string>(
        `select count(*) || ' pending, ' || sum(attempts) || ' attempts' from outbox.events where status = 'pending'`,
      )
      account.find('the rows stay pending and lose no attempt', waiting, waiting === `${orders} pending, 0 attempts`)
      await alertAbove60Seconds(fixture, watch)
      account.say('the broker is started again')
    })
    const { missing, outOfOrder, doubled } = await fixture.proof()
    account.find(
      'every event is published',
      `${missing} missing, ${outOfOrder} out of order`,
      missing + outOfOrder === 0,
    )
    account.find('no effect happens twice', doubled, doubled === 0)
    const [over] = await watch.heard(/^over: the oldest/)
    account.find('the alert ends', over, true)
    const failed = await fixture.value<number>(`select count(*)::int from outbox.events where status <> 'published'`)
    account.find('no row is left or failed', failed, failed === 0)
  },
}

/** Makes the rows older instead of waiting for a minute. */
async function alertAbove60Seconds(
  { account, pool }: OrdersFixture,
  watch: Awaited<ReturnType<OrdersFixture['start']>>,
) {
  account.say('the rows are made 61 s older')
  await pool.query(`update outbox.events set ready_at = ready_at - interval '61 s' where status = 'pending'`)
  const [line, seconds] = await watch.heard(/^PAGE on-call: the oldest of \d+ pending rows is (\d+\.\d) s old/)
  const isAbove = Number(seconds) * 1000 > contract.alertMs
  account.find('an alert is raised when the oldest is above 60 s', line, isAbove)
}

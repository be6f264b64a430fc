import type { BrokerAddress } from '@inorder/harness-brokers'
import { Redis } from 'ioredis'
import { contract } from '../../../../examples/orders/src/contract.ts'
import type { NewOrder } from '../../../../examples/orders/src/events.ts'
import { isBackoff } from '../backoff.ts'
import type { ScenarioPlan } from '../scenario-plan.ts'
import { order, type OrdersFixture } from '../orders-fixture.ts'

/** About two megabytes. */
const wholesale: NewOrder = {
  ...order,
  lines: Array.from({ length: 40_000 }, (_, n) => ({ sku: `book-${n}`, quantity: 1, unitCents: 1 })),
}

export const poisonPayload: ScenarioPlan = {
  name: 'poison-payload',
  fault: 'Payload the broker rejects every time',
  outcome:
    'failed after 10 attempts, or immediately when no retry can succeed; on-call is paged with the row id and requeues it',
  async play(fixture) {
    const { account, broker } = fixture
    const [relay, billing] = await Promise.all([
      fixture.start('relay'),
      fixture.start('billing'),
      fixture.start('notifications'),
      fixture.start('api'),
    ])
    const refusal = await refuseLargeOrders(broker.address)
    account.say('the broker takes no message of more than a megabyte')
    const placed = await fixture.post('/orders', wholesale)
    const { id } = placed.body as { id: string }
    account.say(`the API has taken order ${id} with ${wholesale.lines.length} lines: ${placed.status}`)
    if (refusal.attempts > 1) await tryAll(fixture, refusal.attempts)
    const [page, row = ''] = await relay.heard(/^PAGE on-call: row (\d+) .* is failed after (\d+) attempts?/)
    account.find('on-call is paged with the row id', page.slice(0, 120), true)
    const failed = await fixture.value<string>(`select status || ' ' || attempts from outbox.events where id = $1`, [
      row,
    ])
    account.find(
      `failed after ${refusal.attempts} of at most ${contract.attempts} attempts`,
      failed,
      failed === `failed ${refusal.attempts}`,
    )
    const others = await fixture.post('/orders', order)
    await billing.heard(new RegExp(`^processed order.placed of ${(others.body as { id: string }).id}`))
    account.find('other orders continue', 'invoiced', true)
    if (refusal.lift === undefined) return
    account.say('the limit of the broker is raised')
    await refusal.lift()
    const requeued = await fixture.run('requeue', [row])
    account.find('on-call requeues the row', requeued ? 'done' : 'refused', requeued)
    await billing.heard(new RegExp(`^processed order.placed of ${id}`))
    const { missing, doubled } = await fixture.proof()
    account.find('its invoice and notice are there', `${missing} missing, ${doubled} doubled`, missing + doubled === 0)
  },
}

/** Returns the number of attempts after which a large order fails, and a way to lift the limit if the broker has one. */
async function refuseLargeOrders(address: BrokerAddress): Promise<{ attempts: number; lift?(): Promise<unknown> }> {
  // The publishers of the other brokers know the limit, so they do not try again.
  if (address.kind !== 'redis') return { attempts: 1 }
  const limit = (bytes: string): Promise<unknown> => {
    const redis = new Redis(address.url)
    return redis.config('SET', 'client-query-buffer-limit', bytes).finally(() => redis.disconnect())
  }
  await limit('1mb')
  // Redis closes the connection without naming the event, so each attempt has an unknown outcome.
  return { attempts: 10, lift: () => limit('1gb') }
}

/**
 * Checks the wait after each counted failure, and then makes the row due immediately instead of waiting for four
 * minutes. Other orders continue at the same time: an attempt with an unknown outcome counts only while others are
 * acknowledged, because it could otherwise be an outage of the broker.
 */
async function tryAll(fixture: OrdersFixture, attempts: number): Promise<void> {
  const { account } = fixture
  const waits: number[] = []
  for (let attempt = 1; attempt < attempts; attempt++) {
    waits.push(await waitAfter(fixture, attempt))
    await fixture.pool.query('update outbox.events set available_at = now() where attempts = $1', [attempt])
  }
  await whileOthersGoOn(fixture, `select attempts from outbox.events where status = 'failed'`)
  const seen = waits.map((seconds) => seconds.toFixed(1)).join(', ')
  account.find('waits of 1 s, doubled up to 60 s, each cut by up to half', seen, isBackoff(waits))
}

/** The wait after a failure, in seconds, from the row. */
function waitAfter(fixture: OrdersFixture, attempt: number): Promise<number> {
  return whileOthersGoOn(
    fixture,
    `select round(extract(epoch from e.available_at - f.at), 1)::float8 from outbox.events e join outbox.failures f on f.event = e.id
where e.status = 'pending' and e.attempts = ${attempt} and f.attempt = ${attempt} and e.available_at > now()`,
  )
}

function whileOthersGoOn(fixture: OrdersFixture, sql: string): Promise<number> {
  return fixture.until(
    async () => {
      await fixture.post('/orders', order)
      return fixture.value<number>(`select (${sql})`)
    },
    (value) => (value as number | null) !== null,
    sql,
  )
}

import type { ScenarioPlan } from '../scenario-plan.ts'
import { order, type Part } from '../orders-fixture.ts'

const orders = 100

export const twoRelays: ScenarioPlan = {
  name: 'two-relays',
  fault: 'Two relay instances poll at the same time',
  outcome: 'They share the orders between them, and no row is taken by both',
  async play(fixture) {
    const { account } = fixture
    const relays = await Promise.all([fixture.start('relay', 'relay-1'), fixture.start('relay', 'relay-2')])
    const consumers = await Promise.all([fixture.start('billing'), fixture.start('notifications')])
    await fixture.start('api')
    await Promise.all(relays.map((relay) => relay.heard(/^owns 128 of 256 slots$/)))
    account.say(`each relay owns half of the slots; ${orders} orders are placed and cancelled`)
    const places = Array.from({ length: 4 }, async () => {
      for (let n = 0; n < orders / 4; n++) {
        const { body } = await fixture.post('/orders', order)
        await fixture.post(`/orders/${(body as { id: string }).id}/cancel`, {})
      }
    })
    await Promise.all(places)
    const { missing, outOfOrder, doubled } = await fixture.proof()
    const total = await fixture.value<number>('select count(*)::int from outbox.events')
    // Output of a relay may still be in flight.
    await fixture.until(
      () => Promise.resolve(relays.flatMap(rowsOf).length),
      (rows) => rows >= total,
      'a word of a relay about each row',
    )
    const [first = [], second = []] = relays.map(rowsOf)
    account.find(
      'both relays publish',
      `${first.length} and ${second.length} rows`,
      Math.min(first.length, second.length) > 0,
    )
    const all = new Set([...first, ...second])
    const taken = `${all.size} of ${total} rows, in ${first.length + second.length} acknowledgements`
    account.find('all rows, each by one relay', taken, all.size === total && first.length + second.length === total)
    const dropped = consumers.flatMap(({ said }) => said).filter((line) => line.startsWith('dropped duplicates'))
    account.find('the consumers see no duplicate', dropped.length, dropped.length === 0)
    const seen = `${missing} missing, ${outOfOrder} out of order, ${doubled} doubled`
    account.find('each order in its order, once', seen, missing + outOfOrder + doubled === 0)
  },
}

/** The rows that a relay reported as published. */
function rowsOf({ said }: Part): string[] {
  return said.flatMap((line) => /^the broker has row ([\d, ]+)/.exec(line)?.[1]?.split(', ') ?? [])
}

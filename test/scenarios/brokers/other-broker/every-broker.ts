import { expect, test } from 'vitest'
import { isAdmitted, isJudgedAgain, needsPerson, newName, openShop, type TwoBrokers, usualName } from './shop.ts'

/** The cases that every broker with an id must pass. */
export function testEveryBroker(brokers: () => TwoBrokers): void {
  test.each([
    ['a laptop', usualName, 'localhost'],
    ['staging', usualName, 'broker.staging.test'],
    ['a laptop whose broker has the same name', 'localhost', 'localhost'],
  ])('%s stands by when it joins, also while production restarts', async (_, own, stray) => {
    const { production, other } = brokers()
    const shop = await openShop(brokers())
    const first = await shop.running(production, own)
    const laptop = await shop.start(other, stray)
    await needsPerson(laptop)
    expect(await shop.publish()).toEqual([50, 0])
    await first.stop()
    await shop.write()
    await isJudgedAgain(laptop)
    await shop.start(production, own)
    expect(await shop.publish()).toEqual([150, 0])
  })

  test.each([
    ['a new DNS name', newName],
    ['a new sidecar', 'localhost'],
  ])('%s for the same broker needs no step, in a rollout and after a stop', async (_, name) => {
    const { production } = brokers()
    const shop = await openShop(brokers())
    const old = await shop.running(production, usualName)
    const next = await shop.running(production, name)
    await Promise.all([old.stop(), next.stop()])
    await shop.start(production, 'third.production.test')
    expect(await shop.publish()).toEqual([50, 0])
    expect(shop.logged).toEqual([])
  })

  test('after a planned move, the new relays wait until one printed statement allows their broker in place of the old one', async () => {
    const { production, other } = brokers()
    const shop = await openShop(brokers())
    await (await shop.running(production, usualName)).stop()
    const relays = [await shop.start(other, newName), await shop.start(other, newName)]
    for (const relay of relays) await needsPerson(relay)
    await shop.allow()
    for (const relay of relays) await isAdmitted(relay)
    await needsPerson(await shop.start(production, usualName))
    expect(await shop.publish()).toEqual([0, 50])
  })

  test.each([
    ['a new server under the old name', usualName],
    ['the broker of a test on a random port', 'localhost'],
  ])('%s is admitted once the old relays have stopped', async (_, name) => {
    const { production, other } = brokers()
    const shop = await openShop(brokers())
    await (await shop.running(production, name)).stop()
    await shop.start(other, name)
    expect(await shop.publish()).toEqual([0, 50])
  })
}

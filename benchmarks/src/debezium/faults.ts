import { setTimeout as pause } from 'node:timers/promises'
import type { Verdict } from '../peers/judge.ts'
import type { Shop } from './shop.ts'
import { latenciesOf, titled, type Values } from './speed.ts'

const perSecond = 100
/** A relay that has published nothing for this long counts as stopped. */
const stoppedAfterMs = 10_000

/** Kills the relay under a steady load, and then writes an event that is too large for Kafka. The verdict is from before that event. */
export async function countFaults(shop: Shop, seconds: number): Promise<{ values: Values; verdict: Verdict }> {
  const relay = await shop.startRelay()
  await shop.write({ seconds: 1, perSecond })
  await shop.arrivals.untilCount(shop.events)

  const [written] = await Promise.all([
    shop.write({ seconds: 2 * seconds, perSecond }),
    pause(seconds * 1000).then(() => relay.killAndRestart()),
  ])
  await shop.arrivals.untilCount(shop.events)
  const verdict = shop.judge()

  await shop.writeOversize()
  const later = await shop.write({ seconds: Math.ceil(seconds / 3), perSecond })
  await shop.arrivals.untilCount(shop.events, stoppedAfterMs)
  const arrived = latenciesOf(shop, later).filter(Number.isFinite).length
  const values = {
    ...titled('Kill', {
      'lost events': verdict.lost,
      'events out of order': verdict.outOfOrder,
      duplicates: verdict.duplicates,
      'longest wait of an event in seconds': Math.max(...latenciesOf(shop, written)) / 1000,
    }),
    ...titled('Oversize event', {
      'later events that arrived, in percent': (100 * arrived) / later.commits.length,
      'what the tool reports': await relay.failure(),
    }),
  }
  return { values, verdict }
}

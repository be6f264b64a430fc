import { deal, until } from '@inorder/harness'
import { inProcessBroker } from '../broker.ts'
import type { Evidence } from '../evidence.ts'
import { wallTime } from '../faults.ts'
import type { FixtureOptions } from '../fixture-options.ts'
import { acknowledgeAfterMs, type Fixture } from '../fixture.ts'
import type { Program } from '../program.ts'
import { unevenSlots, untilPublished } from '../rest.ts'
import { watchCrashes } from '../slot-crashes.ts'
import { lasting } from '../tempo.ts'
import { runComparison, standstillMs } from './comparison.ts'
import type { ProgressEvidence } from './judge.ts'
import { startPlainLoop } from './plain-loop.ts'
import { installBrake, type Slowness } from './slownesses.ts'

export interface SlowCase {
  readonly slowness: Slowness
  readonly relays: number
  /** How long the slowness lasts. */
  readonly ms: number
  readonly seed: number
}

export interface SlowRun {
  readonly evidence: Evidence
  readonly progress: ProgressEvidence
}

type Observed = Omit<ProgressEvidence, 'bookings' | 'byRelays'>

/** A varying delay gets a new value after this time. */
const stepMs = 5000

/** Runs one case with its own servers, and cleans up. */
export async function runSlowCase(plan: SlowCase, program: Program): Promise<SlowRun> {
  const { slowness, relays, ms, seed } = plan
  const route: FixtureOptions['route'] = slowness.of === 'answers' ? 'proxy' : 'direct'
  const name = `slow-${slowness.name}-${relays}`
  const { evidence, observed } = await runComparison(
    { name, about: slowness.about, fixture: { relays, route }, ms, seed },
    (fixture) => observe(fixture, plan, program.signal),
    program,
  )
  return { evidence, progress: { ...observed, bookings: [...evidence.bookings.values()], byRelays: evidence.arrivals } }
}

async function observe(fixture: Fixture, { slowness, ms }: SlowCase, signal: AbortSignal): Promise<Observed> {
  const { db, relays, random, faults, say } = fixture
  const countCrashes = await watchCrashes(db, 'outbox')
  await using plainBroker = inProcessBroker(acknowledgeAfterMs)
  await using plainLoop = await startPlainLoop(fixture, plainBroker)
  await using brake = await installBrake(slowness, fixture, plainLoop)
  await untilBalanced(fixture, signal)

  say(slowness.about)
  const over = faults.begin(slowness.about)
  const nextDelay = deal(random, slowness.delaysMs)
  const from = wallTime()
  for (let left = ms; left > 0; left -= stepMs) {
    brake.setDelay(nextDelay())
    await lasting(Math.min(left, stepMs), signal)
    signal.throwIfAborted()
  }
  const endedAt = wallTime()
  brake.setDelay(0)
  over()
  say('the slowness has ended')

  // An expired lease counts as a crash only when another relay takes its slots, which may happen during the recovery.
  await fixture.writers.stop()
  await untilPublished(db, standstillMs, signal)
  const blockedMs = [...(await relays.look()).values()].map((look) => look.blockedMs)
  const [byPlainLoop, crashes] = [await plainBroker.read(), await countCrashes()]
  return { slowness, from, until: endedAt, byPlainLoop, updates: plainLoop.updates, blockedMs, crashes }
}

async function untilBalanced({ relays }: Fixture, signal: AbortSignal): Promise<void> {
  const check = async (): Promise<void> => {
    const [uneven] = unevenSlots(await relays.look())
    if (uneven !== undefined) throw new Error(uneven)
  }
  await until(check, { timeoutMs: standstillMs, everyMs: 250, giveUp: () => signal.reason as Error | undefined })
}

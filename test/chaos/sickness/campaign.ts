import { setTimeout as delay } from 'node:timers/promises'
import { extractReleasedCore } from '@inorder/harness'
import type { EffectsPlan } from '../effects/campaign.ts'
import type { EffectsEvidence } from '../effects/judge.ts'
import { consumerName, createTables, readEffects } from '../effects/tables.ts'
import { defaultFixture } from '../fixture-options.ts'
import { openFixture } from '../fixture.ts'
import type { Program } from '../program.ts'
import { latestRelease } from '../released-core.ts'
import { createSteps, readCommitted } from '../steps.ts'
import type { Sickness } from './faults.ts'
import { type Member, startMember } from './members.ts'

export interface SicknessPlan extends Pick<EffectsPlan, 'broker' | 'seed' | 'pooled' | 'standstillMs'> {
  readonly faults: readonly Sickness[]
  /** Ends each fault before the sick process takes its share again. */
  readonly short: boolean
  readonly released: boolean
}

export interface SicknessRun extends Pick<EffectsEvidence, 'committed' | 'effects'> {
  /** For each fault of one process, the longest time from the write of an event to the commit of its effect. */
  readonly longestWaitSeconds: Readonly<Record<string, number>>
  readonly unexpected: readonly string[]
}

/** One writer commits about 20 events a second. */
const mix = {
  topics: 1,
  keys: 300,
  hotKeys: 32,
  writers: 1,
  hands: 1,
  pauseMs: 200,
  bulkPauseMs: 0,
  delayed: 0,
} as const
/** A fault of all processes lasts for over two leases. With `again`, a process has time to step aside and to come back a minute later. */
const faultMs = { all: 25_000, one: 15_000, again: 100_000 }

/** Adds up a query's number for the outbox and the inbox. */
const inBoth = (query: (schema: string) => string): string =>
  `select (${query('outbox')}) + (${query(`inbox_${consumerName}`)})`
const epochsSql = inBoth((schema) => `select sum(epoch) from ${schema}.slots`)
const deadLettersSql = inBoth((schema) => `select count(*) from ${schema}.events where status in ('held', 'failed')`)
/** This also counts the slots without an owner, because with 85 slots for each process, the last slot is still about to move. */
const unwellSql = inBoth(
  (schema) => `select 3 - count(*) + (select count(*) from ${schema}.slots where owner is null)
    from ${schema}.relays r where expires_at > now() and state->'trouble' is null
    and coalesce(state#>>'{receiver,status}', 'receiving') = 'receiving' and (select count(*) from ${schema}.slots where owner = r.id) in (85, 86)`,
)
const lastIdSql = 'select coalesce(max(id), 0) from outbox.events'
const unappliedSql = `select count(*) from (select event_id from outbox.events where id <= $1 except select event_id from effects) rest`
const longestWaitSql = `select ceil(extract(epoch from max(pg_xact_commit_timestamp(effects.xmin) - created_at)))
  from outbox.events join effects using (event_id) where id > $1`

/** Runs three processes under steady traffic, makes them sick in each given way, and lets them recover in between. */
export async function runSickness(plan: SicknessPlan, { say, signal }: Program): Promise<SicknessRun> {
  const route = plan.pooled ? 'pooler' : 'direct'
  await using fixture = await openFixture({ ...defaultFixture, ...mix, broker: plan.broker, route }, plan.seed, say)
  await using open = new AsyncDisposableStack()
  const { db, writers } = fixture
  const { until, noting, unexpected } = createSteps(plan.standstillMs, { say, signal })
  const ask = async (text: string, ...values: number[]): Promise<number> =>
    Number((await db.query({ text, values, rowMode: 'array' })).rows[0]?.[0])

  async function allKeysAdvance(when: string): Promise<void> {
    const lastId = await ask(lastIdSql)
    await noting(until(`applied ${when}`, () => ask(unappliedSql, lastId)))
  }

  async function recovery(when: string): Promise<void> {
    await noting(until(`well ${when}`, () => ask(unwellSql), signal, 'relays or replicas'))
    await allKeysAdvance(when)
  }

  await createTables(db)
  const core = plan.released ? open.use(await extractReleasedCore(latestRelease)) : undefined
  const members: Member[] = [await startMember('process-1', fixture, open)]
  await writers.start()
  await until('applied at the start', () => ask('select 100 - count(*) from effects'))
  // A new inbox refuses the replicas of version 0.12 until its consumer has begun.
  members.push(...(await Promise.all(['process-2', 'process-3'].map((name) => startMember(name, fixture, open, core)))))
  await recovery('at the start')

  const longestWaitSeconds: Record<string, number> = {}
  for (const { name, strikes, triesAgain, infect } of plan.faults) {
    const receiving = members.filter(({ isReleased }) => !isReleased).sort((a, b) => b.receivedAt() - a.receivedAt())
    const sick = strikes === 'all' ? members : receiving.slice(0, 1)
    const [firstId, epochs] = [await ask(lastIdSql), await ask(epochsSql)]
    say(`${name}: ${sick.map((member) => member.name).join(', ')}`)
    const cures = sick.map(infect)
    await delay(faultMs[triesAgain && !plan.short ? 'again' : strikes], undefined, { signal })
    if (strikes === 'one') await allKeysAdvance(`during "${name}"`)
    say('the fault ends')
    for (const cure of cures) cure()
    await recovery(`after "${name}"`)
    const hasMoved = (await ask(epochsSql)) !== epochs
    if (hasMoved !== (strikes === 'one')) unexpected.push(`${hasMoved ? 'slots' : 'no slot'} moved during "${name}"`)
    if (strikes === 'all') continue
    longestWaitSeconds[name] = await ask(longestWaitSql, firstId)
    say(`the longest wait was ${longestWaitSeconds[name]} s`)
  }

  await writers.stop()
  await allKeysAdvance('at the end')
  const deadLetters = await ask(deadLettersSql)
  if (deadLetters > 0) unexpected.push(`${deadLetters} good events are held or have failed`)
  return {
    committed: await readCommitted(fixture),
    effects: await readEffects(db),
    longestWaitSeconds,
    unexpected: [...unexpected, ...writers.unexpected, ...fixture.unexpected],
  }
}

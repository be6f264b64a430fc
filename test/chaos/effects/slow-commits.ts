import type { PostgresServer } from '@inorder/harness'
import type pg from 'pg'
import type { Fixture } from '../fixture.ts'
import { startLaggingStandby } from '../lagging-standby.ts'
import { watchCrashes } from '../slot-crashes.ts'
import type { Consumers } from './consumers.ts'
import type { SlowCommits } from './judge.ts'
import { consumerName } from './tables.ts'

/** This is longer than half a lease, which is the deadline of a heartbeat, and shorter than the timeout of a handler. */
const lagMs = 1200

interface Parts {
  readonly fixture: Fixture
  readonly consumers: Consumers
  readonly consumerPostgres: PostgresServer
  readonly consumerDb: pg.Pool
}

/** Runs `work` while each commit of the producer's and of the consumer's database waits for a standby that lags. */
export async function withSlowCommits(parts: Parts, work: () => Promise<void>): Promise<SlowCommits> {
  const { fixture, consumers, consumerPostgres, consumerDb } = parts
  await using ofProducer = await startLaggingStandby(fixture.postgres, fixture.db)
  await using ofConsumer = await startLaggingStandby(consumerPostgres, consumerDb)
  const countInOutbox = await watchCrashes(fixture.db, 'outbox')
  const countInInbox = await watchCrashes(consumerDb, `inbox_${consumerName}`)
  const lostBefore = consumers.counts.leasesLost

  fixture.say('slow commits')
  const over = fixture.faults.begin('slow commits')
  for (const standby of [ofProducer, ofConsumer]) standby.lag(lagMs)
  await work()
  const commitMs = Math.min(...(await Promise.all([ofProducer.timeCommit(), ofConsumer.timeCommit()])))
  over()
  const crashes = (await countInOutbox()) + (await countInInbox())
  return { lagMs, commitMs, leasesLost: consumers.counts.leasesLost - lostBefore, crashes }
}

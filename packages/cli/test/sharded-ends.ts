import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { onTestFinished } from 'vitest'
import { type ConsumerFixture, consumerFixture } from '../../core/test/support/consumer-fixture.ts'
import { type DatabaseFixture, databaseFixture } from './database.ts'
import { type Ended, inorder } from './terminal.ts'

export interface ShardedEnds {
  /** Their labels are s1, s2 and so on. */
  readonly shops: readonly DatabaseFixture[]
  readonly billing: Readonly<Record<'eu' | 'us', ConsumerFixture>>
  /** The variables that name all these databases. A test may change them. */
  readonly env: Record<string, string | undefined>
  readonly cli: (line: string) => Promise<Ended>
  /** Writes a function into a file of the folder in which commands run. */
  readonly writeRoute: (file: string, source: string) => void
}

/** Several outboxes, and the consumer `billing` on two databases. */
export async function shardedEnds(outboxes: number): Promise<ShardedEnds> {
  const shops = await Promise.all(Array.from({ length: outboxes }, databaseFixture))
  const billing = { eu: await consumerFixture(), us: await consumerFixture() }
  const cwd = mkdtempSync(join(tmpdir(), 'inorder-routes-'))
  onTestFinished(() => rmSync(cwd, { recursive: true }))
  for (const { pool } of shops) onTestFinished(() => pool.end())
  for (const inbox of Object.values(billing)) onTestFinished(() => inbox[Symbol.asyncDispose]())
  const env = {
    INORDER_OUTBOXES: shops.map(({ url }, index) => `s${index + 1}=${url}`).join(' '),
    INORDER_CONSUMERS: `billing/eu=${billing.eu.url} billing/us=${billing.us.url}`,
  }
  return {
    shops,
    billing,
    env,
    cli: (line) => inorder(line.split(' '), { env, cwd }),
    writeRoute: (file, source) => writeFileSync(join(cwd, file), `export default ${source}\n`),
  }
}

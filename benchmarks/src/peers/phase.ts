import type pg from 'pg'
import type { BenchmarkContext, BenchmarkResult } from '../benchmark.ts'
import { type BenchmarkServer, openClient } from '../server.ts'
import type { Contender } from './contender.ts'

/** One comparison of the libraries. Only promises that Inorder breaks fail the run; those of others are shown in the table. */
export interface Phase {
  readonly name: string
  /** The names that `--only` can select, if the phase has several loads. */
  readonly parts?: readonly string[]
  run(server: BenchmarkServer, context: BenchmarkContext): Promise<PhaseResult>
}

export type PhaseResult = Required<Omit<BenchmarkResult, 'environment'>>

/** Creates a database with the tables of a contender, and drops it after `work`. */
export async function inDatabase<T>(
  server: BenchmarkServer,
  contender: Contender,
  work: (url: string, client: pg.Client) => Promise<T>,
): Promise<T> {
  const url = await server.postgres.createDatabase()
  try {
    await contender.prepare(url)
    await using client = await openClient(url)
    return await work(url, client)
  } finally {
    await server.drop(url)
  }
}

/** Collects statistics and writes dirty pages now, so that the preload costs the measured library nothing. */
export async function settleDown(client: pg.Client): Promise<void> {
  await client.query('vacuum analyze')
  await client.query('checkpoint')
}

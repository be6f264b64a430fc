import { OutboxError } from '../../../contract/errors.ts'
import { sleep } from '../../../kit/waits.ts'
import { citusStateStatement, readCitusState } from '../../../postgres/migrations/citus-state.sql.ts'
import {
  type Access,
  grantSql,
  obstaclesStatement,
  type Privilege,
  readObstacles,
} from '../../../relay/start/schema-access.sql.ts'
import { readFacts } from '../../inspect/event-facts.sql.ts'
import { listRelaysStatement, type RelayFacts } from '../../inspect/list-relays.sql.ts'
import { withReading } from '../../reading.ts'
import { requireMigratedInbox } from '../../repair/require-repairable.ts'
import { listSchemas } from '../../schemas.ts'
import type { OperatorParts } from '../../session.ts'
import { askEnd } from '../../verify/read-ends.ts'
import { lastUsedIdStatement } from '../../verify/unlisted.sql.ts'
import { startProof } from '../../verify/verify.ts'
import type { Backfill } from '../backfill-parts.ts'
import { writersStatement } from '../read/snapshots.sql.ts'
import { refuse } from '../refuse.ts'

const needs = (privileges: readonly Privilege[], ...tables: readonly string[]): Access<string>[] =>
  tables.map((table) => ({ table, privileges }))

const accesses = {
  outbox: needs(['SELECT'], 'migrations', 'settings', 'events', 'relays', 'group_topics', 'retentions'),
  inbox: [
    ...needs(['SELECT'], 'migrations', 'relays', 'slots', 'group_topics'),
    ...needs(['SELECT', 'INSERT', 'UPDATE', 'DELETE'], 'events'),
    ...needs(['SELECT', 'UPDATE'], 'settings'),
    ...needs(['INSERT'], 'audit'),
    ...needs(['SELECT', 'INSERT', 'DELETE'], 'covered', 'backfills'),
    ...needs(['SELECT', 'DELETE'], 'failures', 'processed_events', 'purged_topics', 'origins'),
  ],
}

/** Refuses a database in which a backfill would fail halfway, or would not be exact. */
async function requireDatabase(kind: 'outbox' | 'inbox', end: OperatorParts): Promise<void> {
  const obstacles = readObstacles(end.names, await askEnd(end, obstaclesStatement(end.names, accesses[kind])))
  const lacking = obstacles.filter(({ denied }) => denied.length > 0)
  if (lacking[0] !== undefined)
    throw new OutboxError(
      'SCHEMA_DENIED',
      `The role ${lacking[0].role} lacks permissions that a backfill needs, so nothing was changed. As the owner of the ${kind}, run: ${grantSql(end.names, lacking)}`,
    )
  if (readCitusState(await askEnd(end, citusStateStatement(end.names, kind))) !== 'no Citus')
    refuse(
      `The ${kind} is on Citus, which has no snapshot across its workers, so a backfill could not be exact.`,
      "Let the consumer read its backlog, and copy the events of the outbox with a repair that has --published-from 2020-01-01. If the consumer waits, then deploy it with startAt: 'oldest'.",
    )
}

export async function requireInbox(inbox: OperatorParts): Promise<void> {
  const schemas = await withReading(inbox, inbox, (session) => listSchemas(session, [inbox.names.schema]))
  if (!schemas.some(({ isInbox }) => isInbox))
    refuse(
      `The database of the consumer has no inbox in the schema ${inbox.names.schema}.`,
      'Check its name. If it has a database of its own, give that address, as in --consumer billing=URL. If it is new, deploy it first.',
    )
  await requireDatabase('inbox', inbox)
  await requireMigratedInbox(inbox)
}

export async function requireOutbox(outbox: OperatorParts): Promise<void> {
  await requireDatabase('outbox', outbox)
  await withReading(outbox, outbox, (session) => startProof(session, outbox.names))
  await readLastId(outbox)
}

async function readLastId(outbox: OperatorParts): Promise<string> {
  const lastId = (await askEnd(outbox, lastUsedIdStatement(outbox.names)))[0]?.[0]
  if (typeof lastId === 'string') return lastId
  throw new OutboxError(
    'SCHEMA_DENIED',
    `The role may not read the sequence of the outbox, so nothing was changed. As the owner of the outbox, run: grant select on sequence ${outbox.names.quotedSchema}.events_id_seq to ROLE;`,
  )
}

const consumerWaitMs = 60_000

/**
 * Resolves with the handlers of the live replicas, once one of them is connected. Its queue must exist before the snapshot, or the
 * events in between would reach the consumer by neither way.
 */
export async function awaitConsumer({
  inbox,
  signal,
  tell,
}: Pick<Backfill, 'inbox' | 'signal' | 'tell'>): Promise<Pick<Backfill, 'replicas' | 'hasDefinitions'>> {
  for (const end = performance.now() + consumerWaitMs; performance.now() < end; await sleep(250, signal)) {
    signal.throwIfAborted()
    const all = readFacts<RelayFacts>(await askEnd(inbox, listRelaysStatement(inbox.names)))
    const states = all.filter(({ live }) => live).map(({ state }) => state)
    const replicas = states.flatMap(({ handlers }) => handlers ?? [])
    // ROLLOUT 0.12: This refusal is needed only while replicas of that version may run.
    if (replicas.some(({ decidesStart }) => decidesStart !== true))
      refuse(
        'A replica of version 0.12 is running, and would take the copies for new events.',
        'Finish the rollout first.',
      )
    if (states.some(({ receiver }) => receiver?.status === 'receiving' || receiver?.status === 'full'))
      return { replicas, hasDefinitions: states.some(({ hasDefinitions }) => hasDefinitions === true) }
    tell('consumer')
  }
  return refuse('No replica of the consumer has received from its broker for a minute.', 'Start the consumer first.')
}

/** Resolves with a row id up to which no event can appear any more. It makes no writer wait. */
export async function awaitWriters(backfill: Backfill, total: number): Promise<string> {
  const { outbox, signal, tell } = backfill
  const lastId = await readLastId(outbox)
  const end = performance.now() + outbox.statementTimeoutMs
  let open = await askEnd(outbox, writersStatement(outbox.names))
  while (open.length > 0) {
    if (performance.now() > end)
      refuse(
        `A transaction that has written to the outbox has been open for over ${String(outbox.statementTimeoutMs)} ms, in the process ${String(open[0]?.[1] ?? 'of a prepared transaction')} of the server.`,
        'Run the backfill again when that transaction has ended.',
      )
    tell('writers', 0, total)
    await sleep(100, signal)
    signal.throwIfAborted()
    const still = new Set((await askEnd(outbox, writersStatement(outbox.names))).map(([transaction]) => transaction))
    open = open.filter(([transaction]) => still.has(transaction))
  }
  return lastId
}

import type { TriedCopy } from '../../../consumer/handle/copies.ts'
import { noop, sleep } from '../../../kit/waits.ts'
import { notifyStatement } from '../../../postgres/connection/wake.sql.ts'
import { withSession } from '../../session.ts'
import type { Backfill } from '../backfill-parts.ts'
import type { Copy } from '../read/copies.sql.ts'
import { refuse } from '../refuse.ts'
import { answersStatement, endTrialStatements, offerTrialStatement } from './trial.sql.ts'

/** At most this many pages wait for the replicas, and each wait lasts at most this long. */
const [mostOpenPages, answerMs] = [8, 60_000]

/**
 * Only the running consumer has its schemas, and the inbox is the one way to reach it. So each page that `work` passes on becomes a trial
 * row, which a replica answers with the first copy that it cannot decode. The rows are deleted at the end.
 */
export function withTrial(
  backfill: Backfill,
  work: (tryPage: (copies: readonly Copy[]) => Promise<void>) => Promise<void>,
): Promise<void> {
  const { inbox, query, signal } = backfill
  const [offered, open] = [[] as string[], new Set<string>()]
  const next =
    query === undefined
      ? "Correct the consumer's definitions, or give a query for the rows of the producer."
      : 'Correct the query.'
  return withSession(
    inbox,
    async (session) => {
      async function awaitAnswers(mostOpen: number): Promise<void> {
        for (const end = performance.now() + answerMs; open.size > mostOpen; await sleep(20, signal)) {
          signal.throwIfAborted()
          for (const [id, problem] of (await session.run(answersStatement(inbox.names, [...open]))).rows)
            if (problem === null) open.delete(id as string)
            else refuse(`The consumer would hold ${String(problem)}.`, next)
          if (performance.now() > end)
            refuse('No replica of the consumer has checked the copies for a minute.', 'Look at its status.')
        }
      }
      try {
        await work(async (copies) => {
          const tried = copies.map(({ topic, key, type, contentType, payload }): TriedCopy => {
            return {
              topic,
              key,
              type,
              contentType,
              payload: payload === null ? null : Buffer.from(payload).toString('base64'),
            }
          })
          const id = (await session.run(offerTrialStatement(inbox.names, JSON.stringify(tried)))).rows[0]?.[0] as string
          offered.push(id)
          open.add(id)
          await session.run(notifyStatement(inbox.names.channel))
          await awaitAnswers(mostOpenPages)
        })
        await awaitAnswers(0)
      } finally {
        // If this fails, the replicas still empty the rows, and later purge them.
        if (offered.length > 0)
          await session
            .transaction(async (tx) => {
              for (const statement of endTrialStatements(inbox.names, offered)) await tx.run(statement)
            })
            .catch(noop)
      }
    },
    'Run the backfill again.',
  )
}

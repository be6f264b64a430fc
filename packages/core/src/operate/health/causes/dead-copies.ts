import { consumerOfSchema, inlineCommand } from '../../../kit/printed-command.ts'
import { named } from '../../../kit/wording.ts'
import { isFromQuery } from '../../../postgres/schema/rows.sql.ts'
import type { VerdictFacts } from '../facts.ts'
import type { Judged } from '../problem.ts'

/**
 * Adds to the problem of held or failed events that some of them are copies of a backfill. A requeue completes the tables, unless the
 * keys of the copies have continued without them.
 */
export function withDeadCopies(problem: Judged, { deadCopies = [], areCopiesOvertaken, terms }: VerdictFacts): Judged {
  const copies = deadCopies.filter(({ status }) => status === problem.cause)
  if (copies.length === 0) return problem
  const topics = [...new Set(copies.map(({ topic }) => topic))]
  const hasQuery = copies.some(isFromQuery)
  const sentence = `${problem.sentence} So the tables that a backfill of ${named('topic', topics)} fills are incomplete.`
  if (problem.cause === 'failed' && areCopiesOvertaken === true) {
    const query = hasQuery ? topics.map(() => 'YOUR_QUERY') : undefined
    const flags = { topic: topics, query, reset: 'YOUR_STATEMENT', consumer: consumerOfSchema(terms.schema) }
    const why = 'Later events may have overtaken those copies, so a requeue cannot complete the tables.'
    return {
      ...problem,
      sentence,
      action: `${why} Fix the cause, and run ${inlineCommand(undefined, 'backfill', flags)}.`,
    }
  }
  const ifRowsAreWrong =
    'If the error shows that the rows of its query are wrong, correct the query and run the backfill again. Otherwise a requeue completes the tables.'
  return { ...problem, sentence, action: hasQuery ? `${ifRowsAreWrong} ${problem.action}` : problem.action }
}

import { OutboxError } from '../../contract/errors.ts'
import { plural } from '../../kit/wording.ts'
import { countUnlisted, type UnlistedCounts, type UnlistedSearch } from '../../operate/verify/unlisted.ts'
import type { RepairReport } from './repair-options.ts'

/** An aborted repair changes nothing more, and resolves with its report. So an aborted count resolves too. */
export async function countOnlyInInbox(
  search: UnlistedSearch,
  signal: AbortSignal | undefined,
): Promise<UnlistedCounts> {
  const inboxes = search.inboxes.map(({ end, history }) => ({ end: { ...end, signal }, history }))
  try {
    return await countUnlisted({ ...search, inboxes })
  } catch (error) {
    if (signal?.aborted !== true) throw error
    return { certain: 0, possible: 0 }
  }
}

/** Takes the report of a dry run. A repair from a staging copy would apply test events in production, and nothing can undo that. */
export function refuseDoubtfulOutbox({ unlisted = 0 }: RepairReport): void {
  if (unlisted === 0) return
  throw new OutboxError(
    'OPTIONS_INVALID',
    `This may be the wrong outbox, because it lacks ${plural(unlisted, 'event')} that the inbox has of the same topics. Nothing was changed. Check the databases. If the producer has several outboxes, give all of them to repairShards. If other producers write these topics, or the outbox was restored, set trustOutbox.`,
  )
}

/** Explains why a repair that has found nothing to copy may not have looked everywhere. */
export function otherOutboxLines({ certain }: UnlistedCounts): string[] {
  if (certain === 0) return []
  return [
    `The consumer has ${plural(certain, 'event')} that no given outbox has. If there is another outbox, repair again with all outboxes, because the lost events may be there.`,
  ]
}

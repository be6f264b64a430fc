import { OutboxError } from '../../contract/errors.ts'
import { plural } from '../../kit/wording.ts'
import { countUnlisted, doubtsOf, type KeptOutbox, type UnlistedSearch } from '../verify/unlisted.ts'
import type { RepairReport } from './repair-options.ts'

/**
 * Looks for events that only the inboxes have. In a topic that the repair would copy, they suggest a wrong outbox, and count as
 * `unlisted`. In another topic they forbid nothing, but more lost events may be in the outbox that they came from.
 */
export async function checkOutboxes(
  search: UnlistedSearch,
  copiedTopics: ReadonlySet<string>,
): Promise<Required<Pick<RepairReport, 'unlisted' | 'unseen'>>> {
  // The events of a topic that no outbox has count too. The search still leaves out those from before an outbox's oldest event.
  const isForeign = (topic: string): boolean =>
    search.outboxes.every(({ keptFrom }) => (keptFrom?.(topic) ?? Infinity) === Infinity)
  const outboxes = search.outboxes.map(
    ({ end, keptFrom }): KeptOutbox => ({
      end,
      keptFrom: (topic) => (isForeign(topic) ? 0 : (keptFrom?.(topic) ?? Infinity)),
    }),
  )
  const counts = await countUnlisted({ ...search, outboxes })
  const unlisted = [...copiedTopics].reduce((sum, topic) => sum + (counts.certainByTopic.get(topic) ?? 0), 0)
  const unseen = doubtsOf(counts)
  if (counts.certain > unlisted)
    unseen.push(
      `The consumer has ${plural(counts.certain - unlisted, 'event')} that no given outbox has. If there is another outbox, repair again with all outboxes, because lost events may be there.`,
    )
  return { unlisted, unseen }
}

/** Takes the report of a dry run. A repair from a staging copy would apply test events in production, and nothing can undo that. */
export function refuseDoubtfulOutbox({ unlisted = 0 }: RepairReport): void {
  if (unlisted === 0) return
  throw new OutboxError(
    'OPTIONS_INVALID',
    `This may be the wrong outbox, because it lacks ${plural(unlisted, 'event')} that the inbox has of the same topics. Nothing was changed. Check the databases. If the producer has several outboxes, give all of them to repairShards. If other producers write these topics, or the outbox was restored, set trustOutbox.`,
  )
}

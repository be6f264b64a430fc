import { dateOf } from '../../../contract/point-in-time.ts'
import { listener } from '../../../kit/user-functions.ts'
import { noop } from '../../../kit/waits.ts'
import { plural } from '../../../kit/wording.ts'
import { unnamedOrigin, unsentOrigin } from '../../../postgres/schema/origin.sql.ts'
import { readOrigins } from '../../inspect/origins.ts'
import { partsOf, type WatchedOutbox } from '../../watched-outbox.ts'
import type { BackfillOptions } from '../backfill-options.ts'
import { type Backfill, type BackfillParts, eachOutbox } from '../backfill-parts.ts'
import { refuse } from '../refuse.ts'
import { refuseUnsentEvents } from './check-producers.ts'
import { awaitConsumer, requireInbox, requireOutbox } from './require-ready.ts'

type BackfillSettings = BackfillOptions & Required<Pick<BackfillOptions, 'statementTimeoutMs' | 'trustReset'>>

/** Checks that the options fit together and that all ends are ready. Resolves with a list for each topic, which has a part for each outbox. */
export async function openParts(
  outboxes: readonly WatchedOutbox[],
  inbox: WatchedOutbox,
  settings: BackfillSettings,
): Promise<BackfillParts<BackfillParts>> {
  const {
    actor,
    statementTimeoutMs,
    replaces = [],
    reset,
    trustReset,
    signal = new AbortController().signal,
  } = settings
  const topics = [settings.topic].flat()
  const queries = [settings.query ?? []].flat()
  const since = settings.since && dateOf(settings.since)
  if (queries.length > 0 && since !== undefined)
    refuse('A query gives the present rows, so a time has no meaning for it.', 'Give only one of the two.')
  if (new Set(topics).size < topics.length) refuse('A topic is listed twice.', 'Give each topic once.')
  if (![0, topics.length, topics.length * outboxes.length].includes(queries.length))
    refuse(
      `The backfill has ${plural(topics.length, 'topic')} and ${plural(queries.length, 'query', 'queries')}.`,
      outboxes.length === 1 ? 'Give each topic one query.' : 'Give each topic one query, or one query for each outbox.',
    )
  const shared = { actor, statementTimeoutMs, wake: noop }
  const progress = listener('onProgress', settings.onProgress)
  const tell: Backfill['tell'] = (step, copied = 0, total = 0) => progress({ step, copied, total })
  const common = { inbox: { ...partsOf(inbox), ...shared }, replaces, since, reset, trustReset, signal, tell }

  await requireInbox(common.inbox)
  // The inbox recognises a copied event by its id, so it needs the origin only for the events that it gets no copy of.
  const needsOrigins = queries.length > 0 || since !== undefined
  const unchecked = outboxes.map((each) => ({ outbox: { ...partsOf(each), ...shared } }))
  const ends = await eachOutbox(unchecked, async ({ outbox }) => {
    await requireOutbox(outbox)
    const origins = await readOrigins(outbox, topics)
    for (const topic of topics)
      if (needsOrigins && origins?.has(topic) === false) await refuseUnsentEvents(outbox, topic)
    return { outbox, origins }
  })
  const consumer = await awaitConsumer(common)
  const parts = topics.map((topic, ofTopic) =>
    ends.map(({ outbox, origins }, ofOutbox): Backfill => {
      const query = queries[queries.length === topics.length ? ofTopic : ofTopic * ends.length + ofOutbox]
      const origin = origins === undefined ? unnamedOrigin : (origins.get(topic) ?? unsentOrigin(ofOutbox))
      return { ...common, ...consumer, outbox, origin, topic, query }
    }),
  )
  return parts as unknown as BackfillParts<BackfillParts>
}

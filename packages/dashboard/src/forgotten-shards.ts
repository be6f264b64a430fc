import { within } from '@inorder/core/adapter'
import { reasonOf } from '@inorder/core/internal/kit'
import { findUnknownOutboxes, type PlaceReading } from '@inorder/core/internal/tools'
import { watchedPathOf } from './place.ts'

/** How long the first page waits for this check, in ms. Its verdict is ready by then, and matters more. */
const waitMs = 2000

const notChecked = 'It could not be checked whether the consumers have events of other outboxes'

/**
 * Returns a note for each inbox whose newest events come from none of the listed outboxes. Many consumers also read the events
 * of other teams, so this is checked only if there are several outboxes, as in the command `status`.
 */
export async function forgottenShards(readings: readonly PlaceReading<unknown>[]): Promise<string[]> {
  const path = watchedPathOf(readings.map(({ place }) => place))
  if (path.outboxes.length < 2 || readings.some(({ error }) => error !== undefined)) return []
  const notes = findUnknownOutboxes(path).then(
    (warnings) => warnings.map(({ sentence, action }) => `${sentence} ${action}`),
    (error: unknown) => [`${notChecked}: ${reasonOf(error)}`],
  )
  return (await within(notes, waitMs))?.value ?? [`${notChecked}, because a database answered too slowly.`]
}

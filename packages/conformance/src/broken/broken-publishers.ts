import { type BrokenPublisher, breakSubject } from './broken-publisher.ts'
import { brokenConnecting } from './connecting.ts'
import { brokenContent } from './content.ts'
import { brokenDestinations } from './destinations.ts'
import { brokenDoubt } from './doubt.ts'
import { brokenEnding } from './ending.ts'
import { brokenMany } from './many.ts'
import { brokenOrder } from './order.ts'

export { type BrokenPublisher, breakSubject }

/**
 * At least one broken publisher for every case. An author of an adapter runs the suite on them to check the hooks of
 * the subject: a case that no broken publisher fails proves nothing.
 */
export const brokenPublishers: readonly BrokenPublisher[] = [
  ...brokenOrder,
  ...brokenDestinations,
  ...brokenContent,
  ...brokenDoubt,
  ...brokenConnecting,
  ...brokenEnding,
  ...brokenMany,
]

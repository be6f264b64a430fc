import type { CaseDefinition, ConformanceCase } from './case.ts'
import { bindCase } from './case.ts'
import { connectingCases } from './cases/connecting.ts'
import { contentCases } from './cases/content.ts'
import { descriptionCases } from './cases/description.ts'
import { destinationCases } from './cases/destinations.ts'
import { doubtCases } from './cases/doubt.ts'
import { endingCases } from './cases/ending.ts'
import { manyCases } from './cases/many.ts'
import { orderCases } from './cases/order.ts'
import { prefixCases } from './cases/prefix.ts'
import type { ConformanceSubject } from './subject.ts'

const definitions: readonly CaseDefinition[] = [
  ...descriptionCases,
  ...orderCases,
  ...prefixCases,
  ...destinationCases,
  ...contentCases,
  ...doubtCases,
  ...connectingCases,
  ...endingCases,
  ...manyCases,
]

/**
 * Every case of the suite for one subject. Cases that it cannot run have the reason in `skipped`. Cases use separate
 * topics, but a hook breaks the broker for all, so run them one at a time.
 *
 * @example
 * for (const { name, skipped, run } of conformanceCases(subject)) {
 * test.skipIf(skipped !== undefined)(skipped === undefined ? name : `${name} (skipped: ${skipped})`, run)
 * }
 */
export function conformanceCases(subject: ConformanceSubject): ConformanceCase[] {
  const publisher = subject.createPublisher()
  return definitions
    .filter(({ appliesTo }) => appliesTo?.(publisher) !== false)
    .map((definition) => bindCase(definition, subject, publisher.capabilities))
}

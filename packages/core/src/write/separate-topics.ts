import type { EventRegistry } from './event-registry.ts'
import { named } from '../kit/wording.ts'
import type { NewEvent } from './insert-events.sql.ts'

/** The types that need no further check. This is module state, so that the outboxes of 1,000 tenants log one notice together. */
const checkedTypes = new WeakMap<EventRegistry, Set<string>>()

/**
 * Returns a notice, once, if this event got the name of its type as its topic, although other types seem to be about the same thing.
 * It looks at a written event and not only at the definitions, because a call of `enqueue` can still set a common topic.
 */
export function separateTopicsNotice(registry: EventRegistry, { topic, key }: NewEvent): string | undefined {
  const { definitions } = registry
  const hasDefaultTopic = Object.hasOwn(definitions, topic) && definitions[topic]?.topic === undefined
  const checked = checkedTypes.get(registry)
  if (!hasDefaultTopic || key === null || checked?.has(topic) === true) return undefined

  const types = Object.keys(definitions).filter(
    (type) => type === topic || (definitions[type]?.topic !== topic && lookRelated(type, topic)),
  )
  checkedTypes.set(registry, new Set([...(checked ?? []), ...types]))
  if (types.length === 1) return undefined
  return (
    `Events of ${named('type', types)} can overtake each other, because only events with the same topic and key stay in order. ` +
    `The definition of ${topic} sets no topic, so that type is a separate topic. ` +
    `To keep these types in order, give them one topic: defineEvents(definitions, { topic: '…' }). ` +
    'In a running system, new events could overtake the events that wait in the old topics, so follow the steps in docs/how-to/typed-events.md of the Inorder repository. ' +
    `If the types need no common order, set the topic of each type to its name, as in topic: '${topic}', to turn this notice off.`
  )
}

function lookRelated(first: string, second: string): boolean {
  const [a, b] = [subjectOf(first), subjectOf(second)]
  return a !== '' && b !== '' && (a.startsWith(b) || b.startsWith(a))
}

/** Leaves out the version and the last word of a name, so `order.paid.v2`, `ORDER_PAID` and `OrderPaid` all give `order.`. */
function subjectOf(type: string): string {
  return type
    .split(/[^\p{L}\d]+|(?<=\p{Ll})(?=\p{Lu})/u)
    .filter((word) => !/^v?\d*$/i.test(word))
    .slice(0, -1)
    .map((word) => `${word.toLowerCase()}.`)
    .join('')
}

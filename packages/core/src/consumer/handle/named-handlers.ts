import type { Problem } from '../../contract/errors.ts'
import type { OutboxEvent } from '../../contract/event.ts'
import { type EventRegistry, nameIn, type Reading } from '../../write/event-registry.ts'
import type { Failure } from '../../contract/publisher.ts'

/** The name of the handler for an event: its type, or else its topic. With a registry, a name may have no handler. */
export function handlerName(
  { type, topic }: Pick<OutboxEvent, 'type' | 'topic'>,
  handlers: ReadonlyMap<string, unknown>,
  registry: EventRegistry | undefined,
): string | undefined {
  if (registry !== undefined) return nameIn(registry, type, topic)
  return [type, topic].find((each): each is string => each !== null && handlers.has(each))
}

export function handlerProblems(
  handlers: object,
  { events, otherwise }: { readonly events?: { readonly definitions: object }; readonly otherwise?: unknown },
): Problem[] {
  const named = Object.entries(handlers)
  if (named.length === 0 && otherwise === undefined)
    return [{ path: 'handlers', message: 'must name at least one handler' }]
  return named.flatMap(([path, handler]) => {
    if (typeof handler !== 'function') return [{ path, message: 'must be a function' }]
    const isKnown = events === undefined || Object.hasOwn(events.definitions, path)
    return isKnown ? [] : [{ path, message: 'is not an event of the registry' }]
  })
}

/** A payload that its schema refuses never changes; a schema that throws may succeed later. */
export function undecoded({ problems, ...thrown }: Extract<Reading, { problems: unknown }>): Failure {
  const what = problems.map(({ path, message }) => `${path} ${message}`).join('; ')
  return {
    kind: 'cause' in thrown ? 'rejected' : 'permanent',
    cause: new Error(`The event could not be decoded: ${what}`, thrown),
  }
}

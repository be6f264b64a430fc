/** What the keys of a line wait for. */
export interface LineTarget {
  readonly destination: string
  /** A topic with its own limit. It has its own line at each destination, so that it delays no other topic. */
  readonly topic?: string | undefined
}

/** PostgreSQL cannot store it, so no topic contains it. */
const mark = '\0'

/** Nearly always the destination itself, which costs nothing. */
export function lineName(destination: string, topic?: string): string {
  return topic === undefined && !destination.startsWith(mark) ? destination : mark + (topic ?? '') + mark + destination
}

export function readLineName(name: string): LineTarget {
  if (!name.startsWith(mark)) return { destination: name }
  const end = name.indexOf(mark, 1)
  return { destination: name.slice(end + 1), topic: end === 1 ? undefined : name.slice(1, end) }
}

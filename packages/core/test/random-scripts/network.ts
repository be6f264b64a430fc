import { createWatch } from '../support/watch.ts'

/** Where a script can stall the relays: before they connect, and before or after the server runs a statement. */
export const stallPoints = [
  'before connect',
  'before find',
  'after find',
  'before keys',
  'after keys',
  'before load',
  'after load',
  'before acknowledge',
  'after acknowledge',
  'before settle',
  'after settle',
] as const

export type StallPoint = (typeof stallPoints)[number]

/** What is between the relays and the database. */
export interface Network {
  /** How many requests have no answer yet, apart from polls. */
  readonly unanswered: number
  send<T>(purpose: string, request: () => Promise<T>): Promise<T>
  /** Stalls at these points, and at no other. */
  stall(points: readonly StallPoint[]): void
}

export function createNetwork(): Network {
  const { changed, until } = createWatch()
  let stalled: readonly string[] = []
  let unanswered = 0
  const pass = (point: string): Promise<true> => until(() => !stalled.includes(point) || undefined)
  return {
    get unanswered() {
      return unanswered
    },
    async send(purpose, request) {
      const counted = purpose === 'find' ? 0 : 1
      unanswered += counted
      try {
        await pass(`before ${purpose}`)
        const answer = await request()
        await pass(`after ${purpose}`)
        return answer
      } finally {
        unanswered -= counted
      }
    },
    stall(points) {
      stalled = points
      changed()
    },
  }
}

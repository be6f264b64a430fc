import { setTimeout } from 'node:timers/promises'
import { createWatch } from '../../support/watch.ts'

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
  /** How many requests have no answer yet, apart from polls and the searches of `relayMany`. */
  readonly unanswered: number
  send<T>(purpose: string, request: () => Promise<T>): Promise<T>
  /** Stalls at these points, and at no other. */
  stall(points: readonly StallPoint[]): void
  /** Ends the stalls that would keep a relay with separate connections from polling. */
  letPollsPass(): void
  /** Resolves when the server has had no request for a moment. Polls must be stalled. */
  rest(): Promise<void>
}

export function createNetwork(): Network {
  const { changed, until } = createWatch()
  let stalled: readonly string[] = []
  let unanswered = 0
  let atServer = 0
  const pass = (point: string): Promise<true> => until(() => !stalled.includes(point) || undefined)
  return {
    get unanswered() {
      return unanswered
    },
    async send(purpose, request) {
      const counted = purpose === 'find' || purpose === 'work' ? 0 : 1
      unanswered += counted
      const atWork = purpose === 'work' ? 0 : 1
      try {
        await pass(`before ${purpose}`)
        atServer += atWork
        const answer = await request().finally(() => (atServer -= atWork))
        await pass(`after ${purpose}`)
        return answer
      } finally {
        unanswered -= counted
      }
    },
    letPollsPass() {
      stalled = stalled.filter((point) => /load|acknowledge|settle/.test(point))
      changed()
    },
    async rest() {
      for (let calm = 0; calm < 4; calm = atServer === 0 ? calm + 1 : 0) await setTimeout(2)
    },
    stall(points) {
      stalled = points
      changed()
    },
  }
}

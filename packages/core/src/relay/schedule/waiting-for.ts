import type { Key } from './key.ts'

export type WaitingKey = Pick<Key, 'lane' | 'topic'>

/**
 * The keys whose next event waits for each destination, or is in flight to it. Not those that wait for a retry or an
 * operator. It passes all keys in memory, so it is for heartbeats during an outage or at a limit.
 */
export function waitingFor(keys: Iterable<Key>): Map<string, WaitingKey[]> {
  const waiting = new Map<string, WaitingKey[]>()
  for (const key of keys) {
    if (key.route === undefined || key.source.is === 'blocked') continue
    const { destination } = key.route
    waiting.getOrInsert(destination, []).push(key)
  }
  return waiting
}

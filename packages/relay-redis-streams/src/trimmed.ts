import type { Finding } from '@inorder/core'
import { lossAdvice } from '@inorder/core/adapter'
import type { Redis } from 'ioredis'

/**
 * Reports the groups of a stream that lack entries, because these were removed before they read them. Empty before
 * Redis 7, which does not count the entries that a group has read, and for a user who may not use XINFO.
 */
export async function trimmedUnread(redis: Redis, stream: string): Promise<Finding[]> {
  const findings: Finding[] = []
  try {
    const about = fieldsOf(await redis.xinfo('STREAM', stream))
    const removed = Number(about.get('entries-added')) - Number(about.get('length'))
    for (const group of ((await redis.xinfo('GROUPS', stream)) as unknown[]).map(fieldsOf)) {
      const read = group.get('last-delivered-id') === '0-0' ? 0 : group.get('entries-read')
      if (typeof read !== 'number' || !(removed > read)) continue
      findings.push({
        severity: 'warning',
        what: `The group ${String(group.get('name'))} of ${stream} lacks ${removed - read} entries that were trimmed before it read them`,
        fix: `${lossAdvice}. Then raise the limit at which the stream is trimmed. If the group is unused, destroy it instead`,
      })
    }
  } catch {
    // No stream yet, or no permission: `trim` itself causes a warning.
  }
  return findings
}

/** Parses a reply of alternating names and values. */
export function fieldsOf(reply: unknown): Map<unknown, unknown> {
  const flat = reply as readonly unknown[]
  return new Map(flat.flatMap((name, index) => (index % 2 === 0 ? [[name, flat[index + 1]] as const] : [])))
}

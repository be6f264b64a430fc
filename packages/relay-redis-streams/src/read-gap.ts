import type { PositionSpan } from '@inorder/core'
import { idAt, positionOf } from './entry-id.ts'
import type { Link } from './link.ts'
import { streamFunctions } from './take.ts'

/**
 * Reads about one batch of the entries of KEYS[1] after ARGV[1] and up to ARGV[2], and what Redis knows about removed entries. It is
 * a script so that no trim falls between the two.
 */
const gapScript = `${streamFunctions}
local entries, bytes, last = {}, 0, ARGV[1]
repeat
  local entry = redis.call('XRANGE', KEYS[1], '(' .. last, ARGV[2], 'COUNT', 1)[1]
  if not entry then last = ARGV[2] break end
  entries[#entries + 1], last = entry, entry[1]
  for _, field in ipairs(entry[2]) do bytes = bytes + #field end
until #entries == 500 or bytes >= 1048576
local about = named(redis.call('XINFO', 'STREAM', KEYS[1]))
local first, added = about['first-entry'], about['entries-added']
return {entries, last, first and first[1] or '', added and added - about['length'] or -1, about['max-deleted-entry-id'] or '0-0'}
`

type Reply = [entries: [Buffer, Buffer[]][], last: Buffer, first: Buffer, removed: number, lastDeleted: Buffer]

export interface GapPage {
  readonly entries: readonly (readonly [id: Buffer, fields: Buffer[]])[]
  /** The position after the page. */
  readonly to: bigint
  /** Redis does not keep the ids of trimmed entries, so only an entry from before the page proves that the page is complete. */
  readonly mayLackEntries: boolean
}

export async function readGapPage(
  link: Link,
  stream: string,
  { from, to }: Pick<PositionSpan, 'from' | 'to'>,
  { trimsRead }: { readonly trimsRead: boolean },
): Promise<GapPage> {
  const reply = await link.call('EVAL', [gapScript, 1, stream, idAt(from), idAt(to)])
  const [entries, last, first, removed, lastDeleted] = reply as Reply
  const [end, deleted] = [positionOf(String(last)), positionOf(String(lastDeleted))]
  // Redis 6 does not count removed entries, so at the very start of a stream it shows no trim.
  const wasTrimmed = removed < 0 ? from > 0n || entries.length === 0 || trimsRead : removed > 0
  const beginsLater = first.length === 0 || positionOf(String(first)) > from + 1n
  return { entries, to: end, mayLackEntries: (wasTrimmed && beginsLater) || (from < deleted && deleted <= end) }
}

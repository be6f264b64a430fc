import type { Link } from './link.ts'
import { streamFunctions } from './take.ts'

/**
 * Removes entries of KEYS[1] that every group has acknowledged, and returns their number.
 *
 * - A script, so that no group is created or moved between the look and the trim.
 * - The last delivered entry stays. It proves to a group that it has missed nothing.
 * - With `~` Redis removes about 10,000 entries at most, in whole nodes. The exact trim gets the rest of one node.
 */
const trimScript = `${streamFunctions}
local stream, keep = KEYS[1], nil
if redis.call('EXISTS', stream) == 0 then return 0 end
for _, flat in ipairs(redis.call('XINFO', 'GROUPS', stream)) do
  local group = named(flat)
  local pending = redis.call('XPENDING', stream, group['name'], '-', '+', 1)[1]
  for _, id in ipairs({group['last-delivered-id'], pending and pending[1]}) do
    if not keep or before(id, keep) then keep = id end
  end
end
if not keep then return 0 end
local removed = redis.call('XTRIM', stream, 'MINID', '~', keep)
return removed > 0 and removed or redis.call('XTRIM', stream, 'MINID', keep)
`

/** This limit keeps a busy stream from delaying the other streams. */
const mostCalls = 100

export async function trimRead(link: Link, stream: string): Promise<void> {
  for (let calls = 0; calls < mostCalls; calls++)
    if (Number(await link.call('EVAL', [trimScript, 1, stream])) === 0) return
}

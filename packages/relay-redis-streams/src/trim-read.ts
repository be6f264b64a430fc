import type { Link } from './link.ts'
import { streamFunctions } from './take.ts'

/**
 * Removes entries of KEYS[1] that every group has acknowledged, and returns their number.
 *
 * - A script, so that no group is created or moved between the look and the trim.
 * - The last delivered entry stays. It proves to a group that it has missed nothing.
 * - So does an entry before a receiver's pending batch. It shows a restored inbox that the group has read more. The script searches
 *   for it in growing steps, because a receiver has no permission for XREVRANGE.
 * - With `~` Redis removes about 10,000 entries at most, in whole nodes. The exact trim gets the rest of one node.
 */
const trimScript = `${streamFunctions}
local stream, keep = KEYS[1], nil
if redis.call('EXISTS', stream) == 0 then return 0 end

local function shortlyBefore(id)
  local time, step = math.min(tonumber(string.match(id, '%d+')), 2 ^ 53), 1
  while true do
    local from = math.max(0, time - step)
    local entry = redis.call('XRANGE', stream, string.format('%.0f', from), '(' .. id, 'COUNT', 1)[1]
    if entry or from == 0 then return entry and entry[1] or id end
    step = step * 4
  end
end

for _, flat in ipairs(redis.call('XINFO', 'GROUPS', stream)) do
  local group = named(flat)
  local pending = redis.call('XPENDING', stream, group['name'], '-', '+', 1)[1]
  if pending and pending[2] == 'inorder' then pending[1] = shortlyBefore(pending[1]) end
  for _, id in ipairs({group['last-delivered-id'], pending and pending[1]}) do
    if not keep or before(id, keep) then keep = id end
  end
end
if not keep then return 0 end
local removed = redis.call('XTRIM', stream, 'MINID', '~', keep)
return removed > 0 and removed or redis.call('XTRIM', stream, 'MINID', keep)
`

/** So that a busy stream does not delay the others. */
const mostCalls = 100

export async function trimRead(link: Link, stream: string): Promise<void> {
  for (let calls = 0; calls < mostCalls; calls++)
    if (Number(await link.call('EVAL', [trimScript, 1, stream])) === 0) return
}

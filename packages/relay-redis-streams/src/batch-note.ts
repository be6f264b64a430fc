/**
 * Lua: reads the note about a group's latest batch. It is the name of an idle member, `inorder-batch:FIRST:PREVIOUS:STATE/OWN/LAST`.
 *
 * - FIRST is the first entry of the batch, and PREVIOUS is where the group stood before. Redis does not keep that, and after a trim
 *   the stream does not show it either.
 * - STATE becomes `shared` when a replica takes the batch over. The next replica then waits until the note is 3 seconds old, so that a
 *   slow database does not get the same batch from every replica.
 * - Inorder itself has moved the group from OWN to LAST. So if the group stands after LAST, someone else has moved it. The oldest
 *   format of the note, which Redis can still have, ends after STATE.
 *
 * `ownFrom` returns the id after which only Inorder has moved the group. Without a note, nothing proves that of any entry.
 */
export const noteFunctions = `local function readNote(stream, group)
  local members = redis.pcall('XINFO', 'CONSUMERS', stream, group)
  for _, flat in ipairs(members) do
    local first, previous, state, range = string.match(flat[2], '^inorder%-batch:(.+):(.*):(%a+)(.*)')
    if first then
      local own, last = string.match(range, '/(.+)/(.+)')
      local isReserved = state == 'shared' and named(flat).idle < 3000
      return {name = flat[2], first = first, previous = previous, isReserved = isReserved, range = range, own = own, last = last}
    end
  end
  return {isRefused = members.err, range = '/0-0/0-0', own = '0-0', last = '0-0'}
end

local function ownFrom(note, delivered)
  if not note.last then return '0-0' end
  return (before(note.last, delivered) or before(delivered, note.own)) and delivered or note.own
end
`

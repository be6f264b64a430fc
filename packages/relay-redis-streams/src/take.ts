import { createHash } from 'node:crypto'
import { noteFunctions } from './batch-note.ts'
import { type Link, replyOf } from './link.ts'

/** What a replica asks of one stream. */
export interface Request {
  readonly stream: string
  /** Ids of entries that are stored. */
  readonly stored: readonly string[]
  /** The `mark` of the last answer for this stream. The same answer is not given twice: the script continues instead. */
  readonly mark: string
}

/**
 * - `entries`: the oldest entries that the group has not acknowledged. Fields are null if the entry was removed. They follow
 *   `id`, which is empty if they were already pending and the group has no note about them.
 * - `taken`: another replica has the entries from `id`. If it still has them next time, the first replica that asks gets them too.
 * - `gap`: entries after `id` were removed unread. The group stays there until the replica has stored that fact.
 * - `idle`: the group has acknowledged everything up to the end, `id`.
 * - `later`: the batch is full. Pending entries from `id`, if any, are left for this replica.
 */
export interface Answer {
  readonly state: 'entries' | 'taken' | 'gap' | 'idle' | 'later'
  readonly id: string
  readonly mark: string
  readonly entries: readonly { readonly id: string; readonly fields: readonly Buffer[] | null }[]
  /** The size of a gap; 0 if Redis does not know it. */
  readonly lost: number
}

/** Lua: reads a reply of names and values, and compares two ids. */
export const streamFunctions = `local function named(flat)
  local values = {}
  for i = 1, #flat, 2 do values[flat[i]] = flat[i + 1] end
  return values
end

local function before(one, other)
  local a, b = string.match(one, '(%d+)-(%d+)')
  local c, d = string.match(other, '(%d+)-(%d+)')
  if a == c then a, c = b, d end
  return #a < #c or (#a == #c and a < c)
end
`

/**
 * Acknowledges stored entries and takes the next batch. KEYS are the streams. ARGV[1] is the group. Then follow, for
 * each stream, the mark and the stored ids joined by spaces.
 *
 * New entries are read only while the group has no pending one, under any consumer name. So every batch begins at the
 * oldest entry that is not stored, whichever replica gets it. It is a script so that no trim falls between the look for
 * a gap and the read. XPENDING and XRANGE replace XAUTOCLAIM, which forgets pending entries that were trimmed.
 *
 * Each batch leaves the note that `batch-note.ts` describes. Reading continues if Redis refuses the note.
 *
 * A batch ends at 500 entries or after 1 MiB. Redis limits only the number, so the script reads ten at a time.
 */
const takeScript = `
local group = ARGV[1]
local room, bytes = 500, 1048576

${streamFunctions}
${noteFunctions}
local function isFull() return room <= 0 or bytes <= 0 end

local function add(entries, id, fields)
  entries[#entries + 1] = {id, fields}
  room = room - 1
  for _, field in ipairs(fields or {}) do bytes = bytes - #field end
end

local function writeNote(stream, first, previous, state, movedFrom, movedTo)
  local old = readNote(stream, group)
  local range = movedTo and '/' .. ownFrom(old, movedFrom) .. '/' .. movedTo or old.range
  -- Notes would pile up if the old note could not be found or deleted.
  if old.isRefused or old.name and type(redis.pcall('XGROUP', 'DELCONSUMER', stream, group, old.name)) ~= 'number' then return end
  redis.pcall('XGROUP', 'CREATECONSUMER', stream, group, table.concat({'inorder-batch', first, previous, state .. range}, ':'))
end

local function noteAbout(stream, first)
  local note = readNote(stream, group)
  return note.first == first and note or {previous = ''}
end

local function takeOver(stream, first)
  local note = noteAbout(stream, first)
  if not note.isReserved then writeNote(stream, first, note.previous, 'shared') end
  return not note.isReserved
end

local function takePending(stream)
  local entries = {}
  for _, pending in ipairs(redis.call('XPENDING', stream, group, '-', '+', room)) do
    if isFull() then break end
    local entry = redis.call('XRANGE', stream, pending[1], pending[1])[1]
    add(entries, pending[1], entry and entry[2] or false)
  end
  return {'entries', noteAbout(stream, entries[1][1]).previous, entries}
end

local function takeNew(stream, last)
  local entries, delivered = {}, last
  repeat
    local count = math.min(10, room)
    local reply = redis.call('XREADGROUP', 'GROUP', group, 'inorder', 'COUNT', count, 'STREAMS', stream, '>')
    local page = reply and reply[1][2] or {}
    for _, entry in ipairs(page) do
      delivered = entry[1]
      if not isFull() then add(entries, entry[1], entry[2]) end
    end
  until #page < count or isFull()
  if #entries == 0 then return {'idle', last} end
  writeNote(stream, entries[1][1], last, 'new', last, delivered)
  return {'entries', last, entries}
end

local function take(stream, mark, stored)
  local lastAcknowledged
  for id in string.gmatch(stored, '%S+') do
    if redis.call('XACK', stream, group, id) == 1 then lastAcknowledged = id end
  end
  local oldest = redis.call('XPENDING', stream, group, '-', '+', 1)[1]
  if oldest then
    if lastAcknowledged then writeNote(stream, oldest[1], lastAcknowledged, 'new') end
    -- Of replicas with the same batch, the first to acknowledge it continues.
    local isOwn = lastAcknowledged or mark == 'later ' .. oldest[1] or mark == 'taken ' .. oldest[1] and takeOver(stream, oldest[1])
    if not isOwn then return {'taken', oldest[1]} end
    return isFull() and {'later', oldest[1]} or takePending(stream)
  end
  if isFull() then return {'later', ''} end

  local about, own = named(redis.call('XINFO', 'STREAM', stream)), nil
  for _, flat in ipairs(redis.call('XINFO', 'GROUPS', stream)) do
    if flat[2] == group then own = named(flat) end
  end
  local last, newest, first = own['last-delivered-id'], about['last-generated-id'], about['first-entry']
  -- Redis 6 has no counts.
  local added, read = about['entries-added'], last == '0-0' and 0 or own['entries-read']
  local function moveTo(id, count)
    if added then redis.call('XGROUP', 'SETID', stream, group, id, 'ENTRIESREAD', string.format('%.0f', count))
    else redis.call('XGROUP', 'SETID', stream, group, id) end
  end
  if last == newest then
    -- The count is unknown after XDEL, and Redis 7.0 does not replicate it.
    if added and read ~= added then moveTo(last, added) end
  elseif before(last, newest) and (not first or before(last, first[1])) then
    local removed = added and added - about['length']
    local lost = removed and read and math.max(0, removed - read) or 0
    if lost > 0 or not first or before(last, about['max-deleted-entry-id'] or '0-0') then
      if mark ~= 'gap ' .. last then return {'gap', last, {}, lost} end
      if not first then
        writeNote(stream, newest, last, 'new', last, newest)
        last = newest
      end
      moveTo(last, removed)
    end
  end
  return takeNew(stream, last)
end

local answers = {}
for i, stream in ipairs(KEYS) do answers[i] = take(stream, ARGV[2 * i], ARGV[2 * i + 1]) end
return answers
`

const scriptHash = createHash('sha1').update(takeScript).digest('hex')

type Reply = [state: Buffer, id: Buffer, entries?: [Buffer, Buffer[] | null][], lost?: number]

/** One answer for each request. Earlier requests fill the batch first. */
export async function take(link: Link, group: string, requests: readonly Request[]): Promise<Answer[]> {
  const streams = requests.map(({ stream }) => stream)
  const args = [streams.length, ...streams, group, ...requests.flatMap(({ mark, stored }) => [mark, stored.join(' ')])]
  const replies = await link.call('EVALSHA', [scriptHash, ...args]).catch((error: unknown) => {
    if (!replyOf(error).startsWith('NOSCRIPT')) throw error
    return link.call('EVAL', [takeScript, ...args])
  })
  return (replies as Reply[]).map(([state, id, entries = [], lost = 0]) => ({
    state: String(state) as Answer['state'],
    id: String(id),
    mark: `${String(state)} ${String(id)}`,
    entries: entries.map(([entryId, fields]) => ({ id: String(entryId), fields })),
    lost,
  }))
}

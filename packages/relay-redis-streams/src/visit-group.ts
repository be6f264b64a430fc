import { randomUUID } from 'node:crypto'
import { noteFunctions } from './batch-note.ts'
import type { Link } from './link.ts'
import { streamFunctions } from './take.ts'

/**
 * Keeps two kinds of notes in a group, as members that never read. A receiver has no permission for any other key.
 *
 * - `inorder-group:ID` tells this group from a group with the same name on another Redis, or in a stream that was created again.
 * - `inorder-replica:ID` announces a replica. It is created anew at each visit, so its idle time is the time since that visit.
 *
 * KEYS are the streams. ARGV[1] is the group. Then follow, for each stream, an id for a group that has none, and the id of the
 * replica or an empty text. A receiver must also work if Redis refuses these notes, which `GroupClaims` reports.
 */
const visitScript = `${streamFunctions}
${noteFunctions}
local group = ARGV[1]

local function visit(stream, newId, replica)
  local function change(command, member) return type(redis.pcall('XGROUP', command, stream, group, member)) == 'number' end
  -- This fails with NOGROUP if the stream or the group is gone.
  redis.call('XPENDING', stream, group, '-', '+', 1)
  local members, id, replicas, delivered = redis.pcall('XINFO', 'CONSUMERS', stream, group), nil, {}, nil
  for _, flat in ipairs(redis.call('XINFO', 'GROUPS', stream)) do
    if flat[2] == group then delivered = named(flat)['last-delivered-id'] end
  end
  local note = readNote(stream, group)
  local own, olderBatch = ownFrom(note, delivered), note.last and '' or note.first
  if members.err then return {'', delivered, replicas, own, olderBatch} end
  for _, flat in ipairs(members) do
    local member = named(flat)
    local other = string.match(member.name, '^inorder%-replica:(.+)')
    id = id or string.match(member.name, '^inorder%-group:(.+)')
    if other and member.idle > 60000 and member.pending == 0 then change('DELCONSUMER', member.name)
    elseif other then replicas[#replicas + 1] = {other, member.idle} end
  end
  if not id and change('CREATECONSUMER', 'inorder-group:' .. newId) then id = newId end
  local announced = 'inorder-replica:' .. replica
  if replica ~= '' and change('DELCONSUMER', announced) then change('CREATECONSUMER', announced) end
  return {id or '', delivered, replicas, own, olderBatch}
end

local answers = {}
for i, stream in ipairs(KEYS) do answers[i] = visit(stream, ARGV[2 * i], ARGV[2 * i + 1]) end
return answers
`

export interface Visit {
  readonly stream: string
  /** The id from the last visit. The group gets it back if somebody has deleted its idle members. */
  readonly groupId: string | undefined
  readonly replicaId: string | undefined
}

export interface VisitedGroup {
  readonly stream: string
  /** It is undefined if Redis refuses to keep an id. */
  readonly groupId: string | undefined
  readonly delivered: string
  /** After this id, only Inorder has moved the group. */
  readonly ownFrom: string
  /** If the note of the latest batch has the oldest format, only the first id of that batch is known. */
  readonly olderBatch: string | undefined
  readonly replicas: readonly { readonly id: string; readonly idleMs: number }[]
}

type Reply = [groupId: Buffer, delivered: Buffer, replicas: [Buffer, number][], ownFrom: Buffer, olderBatch: Buffer]

export async function visitGroup(link: Link, group: string, visits: readonly Visit[]): Promise<VisitedGroup[]> {
  const streams = visits.map(({ stream }) => stream)
  const ids = visits.flatMap(({ groupId = randomUUID().slice(0, 13), replicaId = '' }) => [groupId, replicaId])
  const replies = await link.call('EVAL', [visitScript, streams.length, ...streams, group, ...ids])
  return (replies as Reply[]).map(([groupId, delivered, replicas, ownFrom, olderBatch], index) => ({
    stream: streams[index] as string,
    groupId: groupId.length === 0 ? undefined : String(groupId),
    delivered: String(delivered),
    ownFrom: String(ownFrom),
    olderBatch: olderBatch.length === 0 ? undefined : String(olderBatch),
    replicas: replicas.map(([id, idleMs]) => ({ id: String(id), idleMs })),
  }))
}

import { decodeEntry } from '@inorder/relay-redis-streams'
import { Redis } from 'ioredis'
import { apply } from './apply.ts'

const redis = new Redis(process.env.REDIS_URL ?? 'redis://localhost:6379', { commandTimeout: 30_000 })
redis.on('error', (error) => console.error(error.message))
await redis.xgroup('CREATE', 'orders', 'billing', '0', 'MKSTREAM').catch((error: unknown) => {
  // If the group exists, Redis answers BUSYGROUP, or OOM while its memory is full.
  if (!/BUSYGROUP|OOM/.test(String(error))) throw error
})

async function read(from: '0' | '>') {
  // All processes have the name 'shared'. With a name for each, they would overtake each other's entries.
  const group = ['GROUP', 'billing', 'shared'] as const
  const reply: unknown = await redis.xreadgroupBuffer(...group, 'COUNT', 100, 'BLOCK', 5000, 'STREAMS', 'orders', from)
  return (reply as [Buffer, [Buffer, Buffer[] | null][]][] | null)?.[0]?.[1] ?? []
}

for (;;) {
  // Apply only pending entries ('0'). Reading new entries ('>') makes them pending, even if its reply is lost.
  const pending = await read('0')
  if (pending.length === 0) await read('>')
  const trimmed = pending.flatMap(([id, fields]) => (fields === null ? String(id) : [])).join(' ')
  for (const [id, fields] of pending) {
    if (fields === null) throw new Error(`Entries were trimmed. Run "XACK orders billing ${trimmed}", and replay.`)
    await apply(decodeEntry(fields))
    await redis.xack('orders', 'billing', id)
  }
}

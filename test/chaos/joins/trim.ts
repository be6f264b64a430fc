import type { BrokerAddress } from '@inorder/harness-brokers'
import { byKafka, byRedis } from '../damage/damages.ts'
import type { createSteps } from '../steps.ts'

type Until = ReturnType<typeof createSteps>['until']

/**
 * Deletes the messages that a topic has now, as a retention does. It first waits until the consumer groups have read them, because
 * a running consumer must lose nothing. A queue keeps no past anyway.
 */
export async function trim(
  address: BrokerAddress,
  topic: string,
  groups: readonly string[],
  until: Until,
): Promise<void> {
  if (address.kind === 'redis') await trimStream(address.url, topic, groups, until)
  if (address.kind === 'kafka') await deleteRecords(address.brokers, topic, groups, until)
}

function trimStream(url: string, topic: string, groups: readonly string[], until: Until): Promise<void> {
  return byRedis(url)(async (redis) => {
    const last = (await redis.xrevrange(topic, '+', '-', 'COUNT', 1))[0]?.[0] ?? '0-0'
    for (const group of groups)
      await until(`read by ${group}`, async () => {
        const fields = ((await redis.xinfo('GROUPS', topic)) as string[][]).find(([, name]) => name === group)
        const delivered = fields?.[fields.indexOf('last-delivered-id') + 1]
        if (delivered === undefined) return 1
        const unread = await redis.xrange(topic, `(${delivered}`, last)
        return unread.length + (await redis.xpending(topic, group, '-', last, 10_000)).length
      })
    // MINID keeps the entry that it names, which may be the first event.
    await redis.xtrim(
      topic,
      'MINID',
      last.replace(/\d+$/, (sequence) => String(Number(sequence) + 1)),
    )
  })()
}

function deleteRecords(
  brokers: readonly string[],
  topic: string,
  groups: readonly string[],
  until: Until,
): Promise<void> {
  return byKafka(brokers)(async (admin) => {
    const ends = await admin.fetchTopicOffsets(topic)
    for (const groupId of groups)
      await until(`read by ${groupId}`, async () => {
        const [committed] = await admin.fetchOffsets({ groupId, topics: [topic] })
        const unread = ends.map(({ partition, low, high }) => {
          const offset = committed?.partitions.find((each) => each.partition === partition)?.offset
          return Number(high) - Math.max(Number(low), Number(offset ?? low))
        })
        return Math.max(...unread)
      })
    await admin.deleteTopicRecords({ topic, partitions: ends })
  })()
}

import 'reflect-metadata'
import { randomUUID } from 'node:crypto'
import { setInterval } from 'node:timers/promises'
import { createOutbox, fromTypeOrm } from '@inorder/core'
import { createConsumer } from '@inorder/core/consumer'
import { redisStreamsPublisher, redisStreamsReceiver } from '@inorder/relay-redis-streams'
import { Column, DataSource, Entity, PrimaryColumn, PrimaryGeneratedColumn } from 'typeorm'
import { setting } from './settings.ts'
import './tables.ts'

// Each column names its type: tsx, like esbuild and swc without its plugin, writes no metadata of types.
@Entity('orders')
class Order {
  @PrimaryColumn('text') id!: string
  @Column('text') status!: string
}

@Entity('notices')
class Notice {
  @PrimaryGeneratedColumn() n!: number
  @Column('text', { name: 'order_id', nullable: true }) orderId!: string | null
  @Column('text', { nullable: true }) about!: string | null
}

// The relay and the consumer need ten connections, and each running handler one more.
const dataSource = new DataSource({
  type: 'postgres',
  url: setting('DATABASE_URL'),
  entities: [Order, Notice],
  extra: { max: 20 },
})
await dataSource.initialize()
const client = fromTypeOrm(dataSource)
const outbox = createOutbox({ client })
await outbox.migrate()

// The shop: the row and its event commit together, or neither does.
const topic = 'typeorm-orders'
const id = randomUUID()
await outbox.transaction(async (manager) => {
  await manager.insert(Order, { id, status: 'placed' })
  await outbox.enqueue(manager, { topic, key: id, type: 'order.placed', payload: { id } })
})

// Your own transactions work too. `wake` saves the relay the wait for its next poll.
await dataSource.transaction(async (manager) => {
  // `save` takes no lock if the order seems unchanged. This lock makes a second change of the order wait for the commit.
  await manager.findOneOrFail(Order, { where: { id }, lock: { mode: 'for_no_key_update' }, loadEagerRelations: false })
  // A separate query loads the order, so that its relations would include what the previous holder of the lock has written.
  const order = await manager.findOneOrFail(Order, { where: { id } })
  order.status = 'paid'
  await manager.save(order)
  await outbox.enqueue(manager, { topic, key: id, type: 'order.paid', payload: { id } })
})
outbox.wake()

const url = setting('REDIS_URL')
await outbox.relay({ publisher: redisStreamsPublisher({ url }) }).start()

// The consumer: each handler gets a transaction of TypeORM, which commits once for each event.
const consumer = createConsumer({
  name: 'typeorm',
  client,
  receiver: redisStreamsReceiver({ url, stream: topic }),
  handlers: {
    // This handler gets every type of the topic. An event without a handler would wait, and a handler of null ignores its type.
    [topic]: ({ key, type }, { tx }) => tx.insert(Notice, { orderId: key, about: type }),
  },
})
await consumer.migrate()
await consumer.start()

// A service would keep running. This program shows the notices of its order and ends.
for await (const _ of setInterval(100, undefined, { signal: AbortSignal.timeout(60_000) })) {
  const written = await dataSource.manager.find(Notice, { where: { orderId: id }, order: { n: 'ASC' } })
  if (written.length < 2) continue
  console.log(`TypeORM wrote notices of ${written.map(({ about }) => about).join(' and ')}.`)
  break
}
await consumer.stop()
await outbox.close()
await dataSource.destroy()

import type { ConsumerHandler } from '@inorder/core/consumer'
import {
  createConsumer,
  createOutbox,
  createTelemetry,
  inBatches,
  publisherTo,
  receiverOf,
  traceContext,
} from '../pipeline/built.ts'
import { stepOf } from '../pipeline/orders.ts'
import { insertEffect, insertEffects, insertOrder, type Library } from './libraries.ts'
import type { Commit, Orders } from './orders.ts'
import { types } from './plan.ts'

export async function startProducer(library: Library, { broker, stream }: Orders): Promise<Commit> {
  const { client, db } = library
  const outbox = createOutbox({ client, traceContext })
  await outbox.migrate()
  const publisher = await publisherTo(broker, stream)
  await outbox.relay({ publisher: createTelemetry({ client }).publisher(publisher) }).start()
  return (payload) =>
    outbox.transaction(db, async (tx) => {
      await insertOrder(library.sql(tx), payload)
      await outbox.enqueue(tx, { topic: 'orders', key: `key-${payload.key}`, payload })
    })
}

export async function startConsumer(library: Library, { variant, broker, stream }: Orders): Promise<void> {
  const { client, db } = library
  const options = {
    name: 'effects',
    client,
    db,
    receiver: await receiverOf(broker, stream),
    traceHandler: createTelemetry({ client, schema: 'inbox_effects' }).traceHandler,
  }
  const handle: ConsumerHandler<object> = ({ payload }, { tx }) => insertEffect(library.sql(tx), stepOf(payload))
  const consumer =
    variant === 'inBatches'
      ? createConsumer({
          ...options,
          keysPerTransaction: 50,
          eventsPerTransaction: 50,
          handlers: {
            orders: inBatches((events, { tx }) =>
              insertEffects(
                library.sql(tx),
                events.map(({ payload }) => stepOf(payload)),
              ),
            ),
          },
        })
      : createConsumer({ ...options, handlers: Object.fromEntries(['orders', ...types].map((name) => [name, handle])) })
  await consumer.migrate()
  await consumer.start()
}

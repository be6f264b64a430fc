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

export async function startProducer(library: Library, { variant, redisUrl, stream }: Orders): Promise<Commit> {
  const { client, db } = library
  // The relay inherits `lowLatency` from its outbox.
  const outbox = createOutbox({ client, traceContext, ...(variant === 'lowLatency' && { lowLatency: true }) })
  await outbox.migrate()
  const publisher = await publisherTo({ kind: 'redis', url: redisUrl }, stream)
  await outbox.relay({ publisher: createTelemetry({ client }).publisher(publisher) }).start()
  return (payload) =>
    outbox.transaction(db, async (tx) => {
      await insertOrder(library.sql(tx), payload)
      await outbox.enqueue(tx, { topic: 'orders', key: `key-${payload.key}`, payload })
    })
}

export async function startConsumer(library: Library, { variant, redisUrl, stream }: Orders): Promise<void> {
  const { client, db } = library
  const options = {
    name: 'effects',
    client,
    db,
    receiver: await receiverOf({ kind: 'redis', url: redisUrl }, stream),
    traceHandler: createTelemetry({ client, schema: 'inbox_effects' }).traceHandler,
    ...(variant === 'lowLatency' && { lowLatency: true }),
  }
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
      : createConsumer({
          ...options,
          handlers: { orders: ({ payload }, { tx }) => insertEffect(library.sql(tx), stepOf(payload)) },
        })
  await consumer.migrate()
  await consumer.start()
}

import { createOutbox, fromPg } from '@inorder/core'
import { InorderModule } from '@inorder/nestjs'
import { redisStreamsPublisher, redisStreamsReceiver } from '@inorder/relay-redis-streams'
import { Module } from '@nestjs/common'
import type pg from 'pg'
import { DatabaseModule, POOL } from './database.module.ts'
import { OrdersController, topic } from './orders.controller.ts'
import { setting } from './settings.ts'

@Module({
  imports: [
    DatabaseModule,
    InorderModule.forRootAsync({
      imports: [DatabaseModule],
      inject: [POOL],
      useFactory: async (pool: pg.Pool) => {
        const outbox = createOutbox({ client: fromPg(pool) })
        await outbox.migrate()
        const publisher = redisStreamsPublisher({ url: setting('REDIS_URL') })
        return { outbox, relay: { publisher } }
      },
    }),
    // Usually part of another service, with its own database.
    InorderModule.forConsumer({
      name: 'billing',
      migrate: true,
      imports: [DatabaseModule],
      inject: [POOL],
      useFactory: (pool: pg.Pool) => ({
        client: fromPg(pool),
        receiver: redisStreamsReceiver({ url: setting('REDIS_URL'), stream: topic }),
        handlers: {
          // This handler gets every type of the topic. An event without a handler would wait, and a handler of null ignores its type.
          [topic]: ({ key, type }, { tx }) =>
            tx.query('insert into notices (order_id, about) values ($1, $2)', [key, type]),
        },
      }),
    }),
  ],
  controllers: [OrdersController],
})
// NestJS wants a class for every module.
// eslint-disable-next-line @typescript-eslint/no-extraneous-class
export class AppModule {}

/* eslint-disable @typescript-eslint/consistent-type-imports -- Nest needs the class of the parameter at run time. */
import { createOutbox, fromPg, type Publisher } from '@inorder/core'
import { InorderModule, InorderOutbox, Transactional } from '@inorder/nestjs'
import { type DynamicModule, Injectable } from '@nestjs/common'
import type { Pool, PoolClient } from 'pg'

/** For the `imports` of your root module. */
export function outboxModule(pool: Pool, publisher: Publisher): DynamicModule {
  return InorderModule.forRoot({ outbox: createOutbox({ client: fromPg(pool) }), relay: { publisher } })
}

@Injectable()
export class Orders {
  private readonly outbox: InorderOutbox<PoolClient>

  constructor(outbox: InorderOutbox<PoolClient>) {
    this.outbox = outbox
  }

  @Transactional()
  async place(id: string): Promise<void> {
    await this.outbox.tx.query('insert into orders (id) values ($1)', [id])
    await this.outbox.enqueue({ topic: 'orders', key: id, type: 'order.placed', payload: { id } })
  }
}

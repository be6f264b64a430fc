import { Inject, Module, type OnApplicationShutdown, type OnModuleInit } from '@nestjs/common'
import pg from 'pg'
import { setting } from './settings.ts'

export const POOL = Symbol('pool')

/** The relay and the consumer need ten connections. The rest are for requests and handlers. */
function openPool(): pg.Pool {
  return new pg.Pool({ connectionString: setting('DATABASE_URL'), max: 30 })
}

@Module({ providers: [{ provide: POOL, useFactory: openPool }], exports: [POOL] })
export class DatabaseModule implements OnModuleInit, OnApplicationShutdown {
  private readonly pool: pg.Pool

  constructor(@Inject(POOL) pool: pg.Pool) {
    this.pool = pool
  }

  /** Your own migrations would do this. */
  async onModuleInit(): Promise<void> {
    await this.pool.query('create table if not exists orders (id text primary key, status text not null)')
    await this.pool.query('create table if not exists notices (n serial primary key, order_id text, about text)')
  }

  /** The relay, the consumer and the HTTP server have stopped by then. */
  async onApplicationShutdown(): Promise<void> {
    await this.pool.end()
  }
}

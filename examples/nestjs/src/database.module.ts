import { Inject, Module, type OnApplicationShutdown, type OnModuleInit } from '@nestjs/common'
import type pg from 'pg'
import { openPool } from './copied/pool.ts'
import { setting } from './copied/settings.ts'

export const POOL = Symbol('pool')

// The relay keeps up to four connections of this pool; the rest are for requests.
@Module({ providers: [{ provide: POOL, useFactory: () => openPool(setting('DATABASE_URL'), 15) }], exports: [POOL] })
export class DatabaseModule implements OnModuleInit, OnApplicationShutdown {
  private readonly pool: pg.Pool

  constructor(@Inject(POOL) pool: pg.Pool) {
    this.pool = pool
  }

  /** A program of your own leaves this to its migrations. */
  async onModuleInit(): Promise<void> {
    await this.pool.query('create table if not exists orders (id text primary key, status text not null)')
  }

  /** The relay and the HTTP server have stopped by then. */
  async onApplicationShutdown(): Promise<void> {
    await this.pool.end()
  }
}

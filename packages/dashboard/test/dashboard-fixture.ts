import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { createOutbox, fromPg, type Outbox, type PgClient, type PgPool } from '@inorder/core'
import { freshDatabase } from '@inorder/harness'
import pg from 'pg'
import { createDashboard, type Dashboard, type DashboardOptions } from '../src/index.ts'

/** A dashboard of a new outbox, on a port of this machine. */
export interface DashboardFixture extends AsyncDisposable {
  readonly url: string
  readonly pool: pg.Pool
  readonly outbox: Outbox<PgClient, PgPool | PgClient>
  readonly dashboard: Dashboard
  /** Its answer to a request, as text. */
  get(path: string, headers?: Record<string, string>): Promise<{ status: number; text: string; headers: Headers }>
  /** Sends a form as the dashboard's own pages do. */
  post(fields: Record<string, string>, headers?: Record<string, string>): Promise<{ status: number; text: string }>
}

export async function dashboardFixture(
  options: Partial<DashboardOptions> = {},
  connectionString?: string,
): Promise<DashboardFixture> {
  const pool = new pg.Pool({ connectionString: connectionString ?? (await freshDatabase()), max: 10 })
  const client = fromPg(pool)
  const outbox = createOutbox({ client })
  await outbox.migrate()
  const admitsAll = 'secret' in options ? {} : { authorize: () => 'dashboard' }
  const dashboard = createDashboard({ client, ...admitsAll, ...options })
  const server = createServer((request, response) => void dashboard.node(request, response))
  server.listen(0, '127.0.0.1')
  await once(server, 'listening')
  const url = `http://localhost:${(server.address() as AddressInfo).port}/`
  return {
    url,
    pool,
    outbox,
    dashboard,
    async get(path, headers = {}) {
      const response = await fetch(new URL(path, url), { headers, redirect: 'follow' })
      return { status: response.status, text: await response.text(), headers: response.headers }
    },
    async post(fields, headers = { 'sec-fetch-site': 'same-origin' }) {
      const response = await fetch(new URL('action', url), {
        method: 'POST',
        headers,
        body: new URLSearchParams(fields),
      })
      return { status: response.status, text: await response.text() }
    },
    async [Symbol.asyncDispose]() {
      server.close()
      server.closeAllConnections()
      await dashboard.close()
      await outbox.close()
      await pool.end()
    },
  }
}

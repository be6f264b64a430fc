import { startProxy, type TcpProxy } from '@inorder/harness'
import pg from 'pg'

/** A way to a database on which a proxy counts the round trips and the bytes. */
export interface CountedDatabase extends AsyncDisposable {
  readonly url: string
  readonly pool: pg.Pool
  readonly takeTraffic: TcpProxy['takeTraffic']
}

export async function countedDatabase(directUrl: string): Promise<CountedDatabase> {
  const proxy = await startProxy(Number(new URL(directUrl).port))
  const url = Object.assign(new URL(directUrl), { host: `127.0.0.1:${String(proxy.port)}` }).href
  const pool = new pg.Pool({ connectionString: url, max: 20 }).on('error', () => undefined)
  return {
    url,
    pool,
    takeTraffic: () => proxy.takeTraffic(),
    async [Symbol.asyncDispose]() {
      await pool.end()
      await proxy.close()
    },
  }
}

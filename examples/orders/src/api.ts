import { once } from 'node:events'
import type { AddressInfo } from 'node:net'
import { createAdaptorServer } from '@hono/node-server'
import { openPool } from './database.ts'
import { openOutbox } from './events.ts'
import { createApi } from './http.ts'
import { runProcess } from './run-process.ts'

await runProcess(async () => {
  const pool = await openPool('orders', 'api', 10)
  const outbox = openOutbox(pool)
  const server = createAdaptorServer({ fetch: createApi({ pool, outbox }).fetch })
  const port = Number(process.env.PORT ?? 0)
  server.listen(port, '127.0.0.1')
  await once(server, 'listening').catch((cause: unknown) => {
    if ((cause as NodeJS.ErrnoException).code !== 'EADDRINUSE') throw cause
    throw new Error(`The port ${port} is taken. Set PORT to a free one.`, { cause })
  })
  console.log(`listens on http://127.0.0.1:${(server.address() as AddressInfo).port}`)
  return async () => {
    const closed = once(server, 'close')
    server.close()
    await closed
    await outbox.close()
    await pool.end()
  }
})

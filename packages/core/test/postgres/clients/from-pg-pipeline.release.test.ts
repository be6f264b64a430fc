import { freshDatabase, startProxy } from '@inorder/harness'
import { expect, it } from 'vitest'
import { clientPromises } from './client-promises.ts'
import { openPipelined, savepoints } from './pg-library.ts'

clientPromises('pg in pipeline mode', { sessions: 'own', sharesHandle: true, savepoints }, openPipelined)

it('pg in pipeline mode: closing a session ends its connection although the server does not answer', async () => {
  const url = new URL(await freshDatabase())
  await using proxy = await startProxy(Number(url.port))
  url.port = String(proxy.port)
  const library = await openPipelined(url.href, 1)
  const session = await library.client.connect()
  proxy.dropReplies = true
  const answers = Promise.allSettled([1, 2].map(() => session.run({ text: 'select 1', values: [] })))
  await session.close()
  await expect.poll(() => proxy.connections()).toBe(0)
  expect(await answers).toMatchObject([{ status: 'rejected' }, { status: 'rejected' }])
  await library.close()
})

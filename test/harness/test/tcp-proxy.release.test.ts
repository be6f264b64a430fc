import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Socket } from 'node:net'
import { expect, onTestFinished, test } from 'vitest'
import { startProxy, type TcpProxy } from '../src/index.ts'

/** A server that answers each piece with the same piece, behind a proxy. */
async function echoBehindProxy(): Promise<{ proxy: TcpProxy; heard: string[]; open: () => Promise<Socket> }> {
  const heard: string[] = []
  const echo = createServer((socket) => {
    socket.on('error', () => undefined)
    socket.on('data', (piece) => {
      heard.push(piece.toString())
      socket.write(piece)
    })
  })
  echo.listen(0, '127.0.0.1')
  await once(echo, 'listening')
  const proxy = await startProxy((echo.address() as AddressInfo).port)
  onTestFinished(async () => {
    await proxy.close()
    echo.close()
  })
  const open = async (): Promise<Socket> => {
    const socket = connect({ port: proxy.port, host: '127.0.0.1' })
    // The proxy ends connections that a test leaves open with RST, and no test handles that error.
    socket.on('error', () => undefined)
    await once(socket, 'connect')
    return socket
  }
  return { proxy, heard, open }
}

async function say(socket: Socket, words: string): Promise<string> {
  socket.write(words)
  const [piece] = (await once(socket, 'data')) as [Buffer]
  return piece.toString()
}

test('a proxy forwards both directions', async () => {
  const { open } = await echoBehindProxy()
  expect(await say(await open(), 'hello')).toBe('hello')
})

test('requests reach the server although replies are dropped', async () => {
  const { proxy, heard, open } = await echoBehindProxy()
  const socket = await open()
  proxy.dropReplies = true
  socket.write('lost answer')
  await expect.poll(() => heard).toEqual(['lost answer'])
  const other = await open()
  other.write('second')
  await expect.poll(() => heard).toEqual(['lost answer', 'second'])
  expect(socket.bytesRead + other.bytesRead).toBe(0)
})

test('requests that are dropped never reach the server', async () => {
  const { proxy, heard, open } = await echoBehindProxy()
  const socket = await open()
  await say(socket, 'before')
  proxy.dropRequests = true
  socket.end('swallowed')
  await once(socket.resume(), 'close')
  expect(heard).toEqual(['before'])
})

test('a frozen proxy holds all data and forwards it when it continues', async () => {
  const { proxy, heard, open } = await echoBehindProxy()
  const socket = await open()
  proxy.freeze()
  proxy.freeze()
  const answer = say(socket, 'patience')
  // The proxy accepts a connection made after the write, so it has had the chance to carry it.
  await open()
  expect(heard).toEqual([])
  proxy.thaw()
  expect(await answer).toBe('patience')
})

test('data held on one connection arrives when released, even after its client closed, and other connections do not wait', async () => {
  const { proxy, heard, open } = await echoBehindProxy()
  const socket = await open()
  await say(socket, 'hello')
  const letGo = proxy.holdBack()
  socket.end('late')
  expect(await say(await open(), 'welcome')).toBe('welcome')
  expect(heard).toEqual(['hello', 'welcome'])
  await letGo()
  expect(heard).toEqual(['hello', 'welcome', 'late'])
})

test('a reset reaches both ends as an error', async () => {
  const { proxy, open } = await echoBehindProxy()
  const socket = await open()
  await say(socket, 'hello')
  proxy.reset()
  const [error] = (await once(socket, 'error')) as [NodeJS.ErrnoException]
  expect(error.code).toBe('ECONNRESET')
  expect(proxy.connections()).toBe(0)
})

test('a stranded connection is dead at both ends without notice, and new ones work', async () => {
  const { proxy, heard, open } = await echoBehindProxy()
  const socket = await open()
  await say(socket, 'hello')
  proxy.strand()
  socket.write('into the void')
  expect(await say(await open(), 'welcome')).toBe('welcome')
  expect(heard).toEqual(['hello', 'welcome'])
  expect(socket.bytesRead).toBe('hello'.length)
  expect(socket.readyState).toBe('open')
})

test('a closed proxy keeps no end of a stranded connection', async () => {
  const { proxy, open } = await echoBehindProxy()
  const socket = await open()
  const closed = new Promise((resolve) => socket.once('close', resolve))
  proxy.strand()
  await proxy.close()
  await closed
  expect(proxy.connections()).toBe(0)
})

test('a retargeted proxy sends new connections elsewhere and keeps existing ones', async () => {
  const first = await echoBehindProxy()
  const second = await echoBehindProxy()
  const old = await first.open()
  await say(old, 'hello')
  first.proxy.retarget(second.proxy.port)
  expect(await say(await first.open(), 'moved')).toBe('moved')
  expect(await say(old, 'still here')).toBe('still here')
  expect([first.heard, second.heard]).toEqual([['hello', 'still here'], ['moved']])
})

test('a refusing proxy ends new connections and keeps existing ones', async () => {
  const { proxy, open } = await echoBehindProxy()
  const old = await open()
  await say(old, 'hello')
  proxy.refuse(true)
  const refused = connect({ port: proxy.port, host: '127.0.0.1' })
  await expect(once(refused, 'data')).rejects.toMatchObject({ code: 'ECONNRESET' })
  expect(await say(old, 'still here')).toBe('still here')
  proxy.refuse(false)
  expect(await say(await open(), 'welcome')).toBe('welcome')
})

test('a delay applies to each chunk', async () => {
  const { proxy, open } = await echoBehindProxy()
  const socket = await open()
  proxy.delayMs = 60
  const begin = performance.now()
  await say(socket, 'slow')
  // There and back; timers may fire a millisecond early.
  expect(performance.now() - begin).toBeGreaterThan(115)
})

test('replies with a latency do not wait for the latency of earlier replies, and keep their order', async () => {
  const { proxy, heard, open } = await echoBehindProxy()
  const socket = await open()
  let replies = ''
  socket.on('data', (piece) => (replies += piece.toString()))
  const begin = performance.now()
  for (const [letter, latencyMs] of Object.entries({ a: 2000, b: 2000, c: 0 })) {
    proxy.replyLatencyMs = latencyMs
    socket.write(letter)
    await expect.poll(() => proxy.takeTraffic().replyBytes).toBe(1)
  }
  expect({ heard, replies }).toEqual({ heard: ['a', 'b', 'c'], replies: '' })
  await expect.poll(() => replies).toBe('abc')
  expect(performance.now() - begin).toBeGreaterThan(1990)
  expect(performance.now() - begin).toBeLessThan(3990)
})

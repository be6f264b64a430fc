import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { type AddressInfo, connect, createServer, type Socket } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'

/** Starts a NATS with JetStream on a free port. `nats-server` must be on the PATH. */
export async function startNats() {
  const folder = mkdtempSync(join(tmpdir(), 'nats-'))
  const args = ['-a', '127.0.0.1', '-p', '-1', '-js', '-sd', folder]
  const server = spawn('nats-server', args, { stdio: ['ignore', 'ignore', 'pipe'] })
  const kill = (): void => void server.kill('SIGKILL')
  process.once('exit', kill)
  const port = await new Promise<number>((resolve, reject) => {
    server.once('error', (cause) => reject(new Error('This test needs nats-server. Install it.', { cause })))
    server.once('exit', (code) => reject(new Error(`nats-server ended with exit code ${String(code)}.`)))
    createInterface(server.stderr).on('line', (line) => {
      const found = /Listening for client connections on .*:(\d+)/.exec(line)
      if (found !== null) resolve(Number(found[1]))
    })
  })
  return {
    port,
    url: `nats://127.0.0.1:${port}`,
    async stop() {
      process.off('exit', kill)
      kill()
      await once(server, 'exit')
      rmSync(folder, { recursive: true })
    },
  }
}

/** Forwards connections to a port. It can hold back requests, drop replies, and end all connections. */
export async function startProxy(target: number) {
  const clients = new Set<Socket>()
  let isPaused = false
  const server = createServer({ noDelay: true }, (client) => {
    const upstream = connect({ port: target, host: '127.0.0.1', noDelay: true })
    const end = (): void => {
      clients.delete(client)
      client.destroy()
      upstream.destroy()
    }
    clients.add(client)
    for (const socket of [client, upstream]) socket.on('error', end).on('close', end)
    client.on('data', (request) => upstream.write(request))
    if (isPaused) client.pause()
    upstream.on('data', (reply) => {
      if (!proxy.dropReplies) client.write(reply)
    })
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const proxy = {
    port: (server.address() as AddressInfo).port,
    dropReplies: false,
    pause() {
      isPaused = true
      for (const client of clients) client.pause()
    },
    resume() {
      isPaused = false
      for (const client of clients) client.resume()
    },
    reset() {
      for (const client of clients) client.destroy()
    },
    close() {
      proxy.reset()
      server.close()
    },
  }
  return proxy
}

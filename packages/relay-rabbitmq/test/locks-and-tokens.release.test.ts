import { createSign, generateKeyPairSync } from 'node:crypto'
import { chmodSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { exampleEvent as event } from '@inorder/conformance'
import { startProxy } from '@inorder/harness'
import { afterAll, describe, expect, test } from 'vitest'
import { addUser, eventually, idsOf, publish, publishUntilAcknowledged, run, setUpBench } from './fixture.ts'

describe('a publisher that reconnects', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'inorder-keys-'))
  afterAll(() => rmSync(folder, { recursive: true }))
  const { privateKey, publicKey } = generateKeyPairSync('rsa', { modulusLength: 2048 })
  const keyFile = join(folder, 'public.pem')
  // The server runs as another user.
  chmodSync(folder, 0o755)
  writeFileSync(keyFile, publicKey.export({ type: 'spki', format: 'pem' }))

  const { server, observer, create, connected } = await setUpBench({
    plugins: ['rabbitmq_auth_backend_oauth2'],
    settings: {
      'auth_backends.1': 'internal',
      'auth_backends.2': 'rabbit_auth_backend_oauth2',
      'auth_oauth2.resource_server_id': 'rabbitmq',
      'auth_oauth2.default_key': 'test',
      'auth_oauth2.signing_keys.test': keyFile,
    },
  })
  const { port } = server

  function tokenFor(seconds: number): string {
    const now = Math.floor(Date.now() / 1000)
    const scope = ['rabbitmq.configure:*/*', 'rabbitmq.write:*/*', 'rabbitmq.read:*/*']
    const parts = [
      { alg: 'RS256', typ: 'JWT', kid: 'test' },
      { aud: 'rabbitmq', sub: 'shop', scope, exp: now + seconds },
    ]
    const body = parts.map((part) => Buffer.from(JSON.stringify(part)).toString('base64url')).join('.')
    return `${body}.${createSign('RSA-SHA256').update(body).sign(privateKey, 'base64url')}`
  }

  // What a cluster answers while the node of the last connection is down: its record of the lock is still there.
  // Documented for RabbitMQ: A replaced connection cannot write late.
  test('waits three heartbeats for a lock that the server does not release, and then takes another', {
    timeout: 120_000,
  }, async () => {
    await using proxy = await startProxy(port)
    await observer.createQueue('locked out')
    const url = `${server.url.replace(String(port), String(proxy.port))}?heartbeat=1`
    const publisher = await connected({ url, name: 'locked', connectTimeoutMs: 1000 })
    const queues = (await server.ctl('list_queues', 'name')).split('\n')
    const lock = queues.find((name) => name.startsWith('locked.')) ?? ''
    proxy.refuse(true)
    proxy.reset()
    await eventually('another connection has the lock', async () => {
      const channel = await observer.model.createChannel()
      channel.on('error', () => undefined)
      return channel.assertQueue(lock, { exclusive: true }).then(
        () => true,
        () => false,
      )
    })
    proxy.refuse(false)
    await eventually('the problem names the lock', async () =>
      String((await publisher.check()).findings[0]?.what).includes(`still has its lock, the queue ${lock}`),
    )
    const events = run(2, { topic: 'locked out' })
    await publishUntilAcknowledged(publisher, events)
    expect(await observer.eventIds('locked out')).toEqual(idsOf(events))
  })

  test('uses the current password', { timeout: 120_000 }, async () => {
    await addUser(server, 'app', 'first', '.*', '.*', '.*')
    await observer.createQueue('renewed')
    let password = 'first'
    const url = {
      port,
      username: 'app',
      get password() {
        return password
      },
    }
    const publisher = await connected({ url })
    await server.ctl('change_password', 'app', 'second')
    password = 'second'
    await server.ctl('close_all_user_connections', 'app', 'expired')
    await publishUntilAcknowledged(publisher, run(1, { topic: 'renewed' }))
  })

  test('sends a new token on the same connection when the last one has expired', { timeout: 120_000 }, async () => {
    await observer.createQueue('with a token')
    // How long a channel caches the permissions of its user, in ms. The default is a minute.
    await server.ctl('eval', 'application:set_env(rabbit, channel_tick_interval, 500).')
    let token: string | Error = tokenFor(5)
    const url = {
      port,
      username: '',
      get password() {
        if (token instanceof Error) throw token
        return token
      },
    }
    const publisher = create({ url })
    await publisher.connect(AbortSignal.timeout(5000))
    await publishUntilAcknowledged(publisher, [event({ topic: 'with a token' })])
    const refused = event({ topic: 'with a token' })
    await eventually('the token has expired', async () => {
      const { failure } = await publish(publisher, [event({ topic: 'with a token' })])
      return String(failure?.cause).includes('ACCESS_REFUSED')
    })
    token = new Error('the vault is closed')
    await eventually('the failure names the getter', async () => {
      const { failure } = await publish(publisher, [refused])
      return String(failure?.cause).includes('url.password failed: the vault is closed')
    })
    token = tokenFor(60)
    await publishUntilAcknowledged(publisher, [refused])
    expect((await publisher.check()).findings).toEqual([])
  })
})

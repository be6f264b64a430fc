import { exampleEvent as event } from '@inorder/conformance'
import { startProxy } from '@inorder/harness'
import { describe, expect, test } from 'vitest'
import type { RabbitMqPublisherOptions } from '../src/index.ts'
import { messageRefusals } from './message-refusals.ts'
import { addUser, idsOf, publish, publishUntilAcknowledged, refusal, run, setUpBench } from './fixture.ts'

const maxMessageBytes = 300_000
const frameBytes = 16_384

describe('a setting that RabbitMQ refuses', async () => {
  const settings = { max_message_size: String(maxMessageBytes), frame_max: String(frameBytes) }
  const bench = await setUpBench({ settings, tls: true })
  const { server, observer, create, connected } = bench
  const tls = `amqps://guest:guest@127.0.0.1:${server.tls?.port}`
  const as = (login: string): string => server.url.replace('guest:guest', login)

  describe('fails the connection, naming the server and the option, and never the password:', () => {
    const plainPort = `amqps://guest:secret@localhost:${server.port}`
    test.each<[string, Partial<RabbitMqPublisherOptions>, string[]]>([
      [
        'no server listens',
        { url: 'amqp://guest:secret@127.0.0.1:1' },
        ['amqp://127.0.0.1:1', 'ECONNREFUSED', 'option url'],
      ],
      ['a wrong password', { url: as('guest:secret') }, ['ACCESS_REFUSED', 'user, password', 'option url']],
      [
        'options with a wrong password',
        { url: { port: server.port, username: 'guest', password: 'secret' } },
        ['ACCESS_REFUSED', `amqp://localhost:${server.port}/`],
      ],
      [
        'a getter for the password that throws',
        {
          url: {
            port: server.port,
            get password(): string {
              throw new Error('the vault is closed')
            },
          },
        },
        ['url.password failed: the vault is closed', `amqp://localhost:${server.port}/`],
      ],
      [
        'a function as the password',
        { url: { port: server.port, username: 'guest', password: (() => 'secret') as never } },
        ['url.password', 'getter'],
      ],
      ['no such virtual host', { url: `${server.url}/shop` }, [`${server.port}/shop`, 'virtual host', 'option url']],
      ['TLS to a port without it', { url: tls.replace('amqps', 'amqp') }, ['amqp or amqps', 'option url']],
      ['no TLS to a port with it', { url: plainPort }, ['amqp or amqps', `amqps://localhost:${server.port}`]],
      ['an untrusted certificate', { url: tls }, ['self-signed certificate', 'authority in socket.ca']],
    ])('%s', async (_, options, words) => {
      const publisher = create(options)
      const said = await refusal(publisher.connect(AbortSignal.timeout(5000)))
      for (const word of words) expect(said).toContain(word)
      expect(said).not.toContain('secret')
      expect(await publish(publisher, [event()])).toMatchObject({ acknowledged: 0, failure: { kind: 'unavailable' } })
    })

    test('fails for a user who may not declare the lock, unless the fence is off', async () => {
      await addUser(server, 'lockless', 'secret', '^$', '.*', '.*')
      await observer.createQueue('without-a-lock')
      const url = as('lockless:secret')
      const said = await refusal(create({ url }).connect(AbortSignal.timeout(5000)))
      expect(said).toMatch(/may not declare the queue inorder\..* fence: 'none'/)
      const events = run(2, { topic: 'without-a-lock' })
      const publisher = await connected({ url, fence: 'none' })
      await publishUntilAcknowledged(publisher, events)
      expect(await observer.eventIds('without-a-lock')).toEqual(idsOf(events))
      expect((await publisher.check()).findings.map(({ what }) => what).join()).toContain('fence is none')
    })
  })

  test('TLS works with a certificate that is trusted, and check warns of one that is not looked at', async () => {
    await observer.createQueue('over-tls')
    const events = run(2, { topic: 'over-tls' })
    const publisher = await connected({ url: tls, socket: { ca: server.tls?.ca } })
    await publishUntilAcknowledged(publisher, events)
    expect(await observer.eventIds('over-tls')).toEqual(idsOf(events))
    expect(await publisher.check()).toEqual({ ok: true, findings: [] })
    const careless = await connected({ url: tls, exchange: 'amq.topic', socket: { rejectUnauthorized: false } })
    expect((await careless.check()).findings).toMatchObject([
      { severity: 'warning', fix: 'Set ca in the option socket instead' },
    ])
  })

  test('the server gets the client properties of the user, and our heartbeat in place of undefined', async () => {
    const clientProperties = { connection_name: 'checkout', team: 'payments' }
    await connected({ url: { port: server.port, heartbeat: undefined as never }, socket: { clientProperties } })
    const listed = await server.ctl('list_connections', 'timeout', 'client_properties')
    expect(listed.split('\n').find((line) => line.includes('checkout'))).toMatch(/^10\s.*payments/)
  })

  test('a password with special characters opens a connection', async () => {
    await addUser(server, 'bücher', 'p@ss/wörd%', '.*', '.*', '.*')
    const login = `${encodeURIComponent('bücher')}:${encodeURIComponent('p@ss/wörd%')}`
    await expect(connected({ url: as(login) })).resolves.toBeDefined()
  })

  test('a server that does not answer leaves time for the next one', async () => {
    await using proxy = await startProxy(server.port)
    proxy.freeze()
    const url = [server.url.replace(String(server.port), String(proxy.port)), server.url]
    await connected({ url, connectTimeoutMs: 3000 })
  })

  messageRefusals(bench, { maxMessageBytes, frameBytes })
})

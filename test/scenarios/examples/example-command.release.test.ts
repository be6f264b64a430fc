import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { type AddressInfo, createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { borrowRedis, type Program, startProgram } from '@inorder/harness'
import { afterEach, describe, expect, onTestFinished, test } from 'vitest'
import { exampleNames, exampleFolder, variablesOf } from '../../../tools/example/example-folder.ts'
import { canStart } from '../../../tools/example/servers.ts'
import { freshDatabases } from './start-example.ts'

let program: Program | undefined

afterEach(() => program?.process.kill('SIGKILL'))

describe('npm run example', () => {
  test('lists the examples when it is called with an unknown one', async () => {
    program = startProgram('tools/example.ts', ['nope'])
    const { how, stderr } = await program.end
    expect(how).toBe(2)
    expect(stderr).toContain("No example is named 'nope'.")
    for (const name of exampleNames()) expect(stderr).toContain(name)
  })

  test('names missing programs, and says how to get them', async () => {
    program = startProgram('tools/example.ts', ['kafka'], { ...process.env, PATH: '' })
    const { how, stderr } = await program.end
    expect(how).toBe(1)
    expect(stderr).toMatch(
      /^Kafka cannot be started without java and mvn on the PATH: get Java 25 from .* Maven 3\.10 from .*\n$/,
    )
  })

  test("shows Maven's error if Kafka cannot be downloaded", async () => {
    const folder = mkdtempSync(join(tmpdir(), 'inorder-maven-'))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    const failing = `#!/bin/sh
[ "$1" = --version ] && exec echo "Apache Maven 3.10.0"
echo "[ERROR] Could not resolve dependencies"
exit 1`
    writeFileSync(join(folder, 'mvn'), failing, { mode: 0o755 })
    const PATH = [folder, process.env.PATH].join(delimiter)
    program = startProgram('tools/example.ts', ['kafka'], { ...process.env, PATH, XDG_CACHE_HOME: folder })
    const { how, stderr } = await program.end
    expect(how).toBe(1)
    expect(stderr).toMatch(/could not be fetched\.\n.*\n\[ERROR\] Could not resolve dependencies\n$/)
  })

  for (const name of ['redis-streams', 'sqs-fifo', 'rabbitmq', 'kafka'])
    test.skipIf(!canStart(variablesOf(exampleFolder(name))))(
      `runs ${name} without a warning, and without a connection to any server that the shell names`,
      async () => {
        let connections = 0
        await using decoy = createServer((socket) => {
          connections += 1
          socket.destroy()
        })
        await once(decoy.listen(0, '127.0.0.1'), 'listening')
        const host = `127.0.0.1:${(decoy.address() as AddressInfo).port}`
        program = startProgram('tools/example.ts', [name], {
          ...process.env,
          ...{ DATABASE_URL: `postgres://${host}/shop`, PGSSLMODE: 'require', REDIS_URL: `redis://${host}` },
          ...{ KAFKA_BROKERS: host, RABBITMQ_URL: `amqp://${host}`, SQS_ENDPOINT: `http://${host}` },
          ...{ AWS_ENDPOINT_URL: `http://${host}`, AWS_USE_FIPS_ENDPOINT: 'true' },
        })
        const { how, stdout, stderr } = await program.end
        expect({ how, connections }, stderr).toEqual({ how: 0, connections: 0 })
        expect(stdout).toContain('Billing booked invoice, payment and refund of 10 orders')
        expect(stderr).not.toMatch(/TimeoutNegativeWarning|InorderWarning/)
      },
    )

  test.skipIf(!canStart(variablesOf(exampleFolder('redis-streams'))))(
    'stops the servers that it has started when it is interrupted',
    async () => {
      await using redis = await borrowRedis()
      const addresses = { ...(await freshDatabases(exampleFolder('redis-streams'))), REDIS_URL: redis.url }
      const args = ['redis-streams', '--use-env', '--', '--orders', '2000']
      const started = startProgram('tools/example.ts', args, { ...process.env, ...addresses })
      program = started
      started.process.stdout?.on('data', (text: string) => {
        if (text.includes('The relay runs')) started.process.kill('SIGTERM')
      })
      // The processes that it started hold the other end of its output, so this arrives when all of them have ended.
      const { how, stdout, stderr } = await started.end
      expect(how, stdout + stderr).toBe(143)
      expect(stderr).toContain('Using REDIS_URL=')
      expect(stdout).not.toContain('Billing booked')
    },
  )
})

import { borrowRedis, type Program, startProgram } from '@inorder/harness'
import { afterEach, describe, expect, test } from 'vitest'
import { exampleNames, exampleFolder, variablesOf } from '../../../tools/example/example-folder.ts'
import { canStart } from '../../../tools/example/servers.ts'
import { freshDatabases } from './start-example.ts'

let program: Program | undefined

afterEach(() => program?.process.kill('SIGKILL'))

describe('npm run example', { timeout: 60_000 }, () => {
  test('lists the examples when it is called with an unknown one', async () => {
    program = startProgram('tools/example.ts', ['nope'])
    const { how, stderr } = await program.end
    expect(how).toBe(2)
    expect(stderr).toContain("No example is named 'nope'.")
    for (const name of exampleNames()) expect(stderr).toContain(name)
  })

  test('names missing programs, and the variable for an external server', async () => {
    program = startProgram('tools/example.ts', ['kafka'], { ...process.env, PATH: '', KAFKA_BROKERS: '' })
    const { how, stderr } = await program.end
    expect(how).toBe(1)
    expect(stderr).toBe(
      'Kafka cannot be started without java and mvn on the PATH. Install them, or set KAFKA_BROKERS to the address of your own server.\n',
    )
  })

  test.skipIf(!canStart(variablesOf(exampleFolder('redis-streams'))))(
    'stops the servers that it has started when it is interrupted',
    async () => {
      await using redis = await borrowRedis()
      const addresses = { ...(await freshDatabases(exampleFolder('redis-streams'))), REDIS_URL: redis.url }
      const args = ['redis-streams', '--', '--orders', '2000']
      const started = startProgram('tools/example.ts', args, { ...process.env, ...addresses })
      program = started
      started.process.stdout?.on('data', (text: string) => {
        if (text.includes('The relay runs')) started.process.kill('SIGTERM')
      })
      // The processes that it started hold the other end of its output, so this arrives when all of them have ended.
      const { how, stdout, stderr } = await started.end
      expect(how, stdout + stderr).toBe(143)
      expect(stdout).not.toContain('Billing booked')
    },
  )
})

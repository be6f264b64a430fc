import { afterAll, expect, test } from 'vitest'
import type { KafkaClient } from '../src/kafka-client.ts'
import { databaseFixture } from './database.ts'
import { installationWith } from './installation.ts'

const { url, pool } = await databaseFixture()
afterAll(() => pool.end())

const dryRun = ['relay', 'run', '--dry-run', '--json']
const variables = { DATABASE_URL: url, INORDER_BROKER_URL: 'kafka://127.0.0.1:1' }

test.each<[KafkaClient[], KafkaClient]>([
  [['@platformatic/kafka', 'kafkajs'], '@platformatic/kafka'],
  [['@platformatic/kafka'], '@platformatic/kafka'],
  [['kafkajs'], 'kafkajs'],
])('with the clients %j, a relay of variables and the file of init use %s', async (installed, client) => {
  const inorder = installationWith(installed)
  expect((await inorder(dryRun, variables).end).stdout).toContain(`"client":"${client}"`)
  expect((await inorder(['init', '--broker', 'kafka']).end).stdout).toContain(`@inorder/relay-kafka, ${client}.`)
  const ofTheFile = await inorder(dryRun, { DATABASE_URL: url }).end
  expect(ofTheFile).toMatchObject({ how: 0, stderr: '' })
  expect(ofTheFile.stdout).toContain('"publisher":"kafka"')
})

test.each<[KafkaClient[], object, string]>([
  [[], {}, 'Install @inorder/relay-kafka and @platformatic/kafka'],
  [['kafkajs'], { INORDER_BROKER_URL: 'kafka://[::1]:1' }, 'has an IPv6 address, which kafkajs cannot read'],
  [['kafkajs'], { INORDER_BROKER_COMPRESSION: 'zstd' }, 'INORDER_BROKER_COMPRESSION needs a codec'],
  [['@platformatic/kafka', 'kafkajs'], { INORDER_BROKER_CONFIG: '{"logLevel":4}' }, 'CONFIG cannot be set'],
])('with the clients %j and the variables %j, a relay refuses to start with "%s"', async (installed, more, message) => {
  const { how, stdout, stderr } = await installationWith(installed)(dryRun, { ...variables, ...more }).end
  expect(stdout + stderr).toContain(message)
  expect(how).toBe(2)
})

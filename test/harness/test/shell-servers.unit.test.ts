import { expect, test } from 'vitest'
import { forgetShellServers } from '../src/shell-servers.ts'

function keptOf(names: string): string {
  const env = Object.fromEntries(names.split(' ').map((name) => [name, 'value']))
  forgetShellServers(env)
  return Object.keys(env).join(' ')
}

test.each([
  'DATABASE_URL BILLING_DATABASE_URL PGHOST PGSSLMODE PGOPTIONS PGPASSWORD MIKRO_ORM_CLIENT_URL',
  'REDIS_URL KAFKA_BROKERS RABBITMQ_URL AWS_PROFILE AWS_ENDPOINT_URL_SQS OTEL_EXPORTER_OTLP_ENDPOINT',
  'INORDER_DATABASE_URL INORDER_DATABASE_URL_FILE INORDER_CONSUMERS INORDER_OUTBOXES INORDER_BROKER_URL',
])('a command with private servers forgets %s', (names) => {
  expect(keptOf(names)).toBe('')
})

test.each([
  'PATH HTTPS_PROXY INORDER_TEST_REDIS INORDER_KAFKA_CLIENT INORDER_RABBITMQ_MAJOR INORDER_POSTGRES_MAJOR',
  'INORDER_TEST_POSTGRES PGUSER PGPASSWORD',
])('a command with private servers keeps %s', (names) => {
  expect(keptOf(names)).toBe(names)
})

import { readdirSync, readFileSync } from 'node:fs'
import type { Publisher, SqlClient } from '@inorder/core'

type Make = (options: object) => object

const nowhere = '127.0.0.1:1'

/** Package, factory and least options of each publisher. None of them connects. */
const publishers: readonly (readonly [string, string, object])[] = [
  ['core', 'handlerPublisher', { orders: () => undefined }],
  ['relay-http', 'httpPublisher', { endpoint: () => undefined }],
  ['relay-kafka', 'kafkaPublisher', { config: { brokers: [nowhere] } }],
  ['relay-rabbitmq', 'rabbitMqPublisher', { url: `amqp://${nowhere}`, exchange: 'events' }],
  ['relay-redis-streams', 'redisStreamsPublisher', { connection: `redis://${nowhere}` }],
  [
    'relay-sqs-fifo',
    'sqsFifoPublisher',
    { config: { region: 'us-east-1', endpoint: `http://${nowhere}` }, queue: () => 'events.fifo' },
  ],
]

/** Imports the source of a package that exports this function, because its file differs between releases. */
export async function importSourceOf(name: string, packageUrl: string): Promise<Record<string, unknown>> {
  const file = readdirSync(new URL(`${packageUrl}/src`), { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.ts'))
    .map((path) => `${packageUrl}/src/${path}`)
    .find((url) => new RegExp(`^export function ${name}\\b`, 'm').test(readFileSync(new URL(url), 'utf8')))
  if (file === undefined) throw new Error(`No source in ${packageUrl} exports a function ${name}.`)
  return (await import(file)) as Record<string, unknown>
}

/** The defaults that the code computes. The page of options knows them only from comments. */
export async function effectiveDefaults(
  urlOf: (path: string) => string,
  client: SqlClient<unknown, unknown>,
  parts: { readonly publisher: Publisher; readonly receiver: object },
): Promise<[string, string][]> {
  async function call(owner: string, name: string, options: object): Promise<object> {
    const make = (await importSourceOf(name, urlOf(owner)))[name] as Make
    return make(options)
  }
  const relay = (publisher: object): Promise<object> => call('core', 'readRelayOptions', { publisher })
  const { publisher, receiver } = parts
  const consumer = { name: 'billing', client, db: {}, receiver, handlers: { orders: () => undefined } }
  const settings: Record<string, object> = {
    'a relay': await relay(publisher),
    'an outbox': await call('core', 'readOutboxOptions', { client }),
    'a consumer': await call('core', 'readConsumerOptions', consumer),
    relayMany: await call('core', 'readManyOptions', { outboxes: [], publisher }),
    diagnose: await call('core', 'readDiagnoseOptions', { client }),
    telemetry: await call('telemetry', 'readTelemetryOptions', {}),
  }
  for (const [owner, name, options] of publishers) {
    const made = (await call(owner, name, options)) as Publisher
    settings[name] = made.capabilities
    settings[`a relay with ${name}`] = await relay(made)
  }
  return Object.entries(settings).flatMap(([owner, values]) =>
    valuesOf(values).map(([name, value]): [string, string] => [`setting ${name} of ${owner}`, value]),
  )
}

function valuesOf(settings: object): [string, string][] {
  return Object.entries(settings).flatMap(([name, value]: [string, unknown]): [string, string][] => {
    if (name === 'defaults' || name === 'limits')
      return valuesOf(value ?? {}).map(([inner, text]) => [`${name}.${inner}`, text])
    return typeof value === 'number' || typeof value === 'string' || typeof value === 'boolean'
      ? [[name, String(value)]]
      : []
  })
}

import type { Publisher, SqlClient } from '@inorder/core'

type Make = (options: object) => object

const nowhere = '127.0.0.1:1'

/** File, factory and least options of each publisher. None of them connects. */
const publishers: readonly (readonly [string, string, object])[] = [
  ['core/src/handlers/index.ts', 'handlerPublisher', { orders: () => undefined }],
  ['relay-http/src/index.ts', 'httpPublisher', { endpoint: () => undefined }],
  ['relay-kafka/src/index.ts', 'kafkaPublisher', { config: { brokers: [nowhere] } }],
  ['relay-rabbitmq/src/index.ts', 'rabbitMqPublisher', { url: `amqp://${nowhere}`, exchange: 'events' }],
  ['relay-redis-streams/src/index.ts', 'redisStreamsPublisher', { connection: `redis://${nowhere}` }],
  [
    'relay-sqs-fifo/src/index.ts',
    'sqsFifoPublisher',
    { config: { region: 'us-east-1', endpoint: `http://${nowhere}` }, queue: () => 'events.fifo' },
  ],
]

/** The defaults that the code computes. The page of options knows them only from comments. */
export async function effectiveDefaults(
  urlOf: (path: string) => string,
  client: SqlClient<unknown, unknown>,
  parts: { readonly publisher: Publisher; readonly receiver: object },
): Promise<[string, string][]> {
  async function call(file: string, name: string, options: object): Promise<object> {
    const make = ((await import(urlOf(file))) as Record<string, Make | undefined>)[name]
    if (make === undefined) throw new Error(`${file} has no ${name}. If it has moved, look for it in both places here.`)
    return make(options)
  }
  const relay = (publisher: object): Promise<object> => call('core/src/options.ts', 'readRelayOptions', { publisher })
  const { publisher, receiver } = parts
  const consumer = { name: 'billing', client, db: {}, receiver, handlers: { orders: () => undefined } }
  const settings: Record<string, object> = {
    'a relay': await relay(publisher),
    'an outbox': await call('core/src/options.ts', 'readOutboxOptions', { client }),
    'a consumer': await call('core/src/consumer/consumer-options.ts', 'readConsumerOptions', consumer),
    relayMany: await call('core/src/many/many-options.ts', 'readManyOptions', { outboxes: [], publisher }),
    diagnose: await call('core/src/diagnose/diagnose-options.ts', 'readDiagnoseOptions', { client }),
    telemetry: await call('telemetry/src/options.ts', 'readTelemetryOptions', {}),
  }
  for (const [file, name, options] of publishers) {
    const made = (await call(file, name, options)) as Publisher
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

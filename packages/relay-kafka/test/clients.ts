import type { KafkaConfig } from 'kafkajs'
import * as kafkaJs from '../src/index.ts'
import * as platformatic from '../src/platformatic/index.ts'

export type { KafkaPublisherOptions } from '../src/index.ts'

/** The publisher, the reader and the receiver of one client. */
type Client = Pick<typeof kafkaJs, 'kafkaPublisher' | 'kafkaReader' | 'kafkaReceiver'>

/** Both clients, with the configuration of kafkajs, so that a test runs with each. */
export const clients = {
  kafkajs: kafkaJs,
  platformatic: {
    kafkaPublisher: ({ config, ...options }) =>
      platformatic.kafkaPublisher({ ...options, config: inPlatformaticTerms(config) }),
    kafkaReader: ({ config, ...options }) =>
      platformatic.kafkaReader({ ...options, config: inPlatformaticTerms(config) }),
    kafkaReceiver: ({ config, ...options }) =>
      platformatic.kafkaReceiver({ ...options, config: inPlatformaticTerms(config) }),
  },
} as const satisfies Record<string, Client>

/** The client for tests that use one: `INORDER_KAFKA_CLIENT=platformatic npm test -- relay-kafka`. */
export const clientName = process.env.INORDER_KAFKA_CLIENT === 'platformatic' ? 'platformatic' : 'kafkajs'
export const { kafkaPublisher, kafkaReader, kafkaReceiver }: Client = clients[clientName]

function inPlatformaticTerms({ brokers, ssl, sasl }: KafkaConfig): platformatic.KafkaConfig {
  return {
    bootstrapBrokers: Array.isArray(brokers) ? brokers : [],
    ...(ssl === undefined || ssl === false ? {} : { tls: ssl === true ? {} : ssl }),
    ...(sasl === undefined
      ? {}
      : {
          sasl: { ...sasl, mechanism: sasl.mechanism.toUpperCase() } as NonNullable<platformatic.KafkaConfig['sasl']>,
        }),
  }
}

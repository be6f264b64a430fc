import type { Receiver } from '@inorder/core'
import { warnOfIgnored } from '@inorder/core/internal/kit'
import kafkajs, { type KafkaConfig } from 'kafkajs'
import { checkReceiverOptions, createReceiver, type ReceiverOptions } from '../receiver.ts'
import { accessOf, configProblems, sortedConfig } from './config.ts'
import { createGroupClient } from './group-client.ts'
import { createSessionClient } from './session.ts'

export type KafkaReceiverOptions = ReceiverOptions<KafkaConfig>

/**
 * Receives from Kafka topics for `createConsumer`. By default the group has the name of the consumer, and a new group
 * starts with the oldest record. Offsets are committed after the inbox has stored their records. The user needs `Read`
 * on the group, and `Read`, `Describe` and `DescribeConfigs` on the topics.
 *
 * @throws OutboxError OPTIONS_INVALID, naming every option that is wrong.
 *
 * @example
 * const receiver = kafkaReceiver({ config: { brokers: ['localhost:9092'] }, topic: 'orders' })
 */
export function kafkaReceiver(options: KafkaReceiverOptions): Receiver {
  const { config } = options
  checkReceiverOptions(options, configProblems(config))
  warnOfIgnored('kafkaReceiver', sortedConfig(config).ignored)
  const compression = kafkajs.CompressionTypes.None
  return createReceiver(options, {
    access: accessOf(config),
    openAdmin: (requestTimeoutMs) => createSessionClient({ config, compression, idempotent: false, requestTimeoutMs }),
    open: (requestTimeoutMs) => createGroupClient(config, requestTimeoutMs),
  })
}

import type { Problem, Publisher } from '@inorder/core'
import { warnOfIgnored } from '@inorder/core/internal/kit'
import kafkajs, { type KafkaConfig } from 'kafkajs'
import { type Compression, type PublisherOptions, settingsOf } from '../options.ts'
import { createPublisher } from '../publisher.ts'
import { accessOf, configProblems, sortedConfig } from './config.ts'
import { openKafkaJsSession } from './session.ts'

const { CompressionCodecs, CompressionTypes } = kafkajs

const compressions = { none: 'None', gzip: 'GZIP', snappy: 'Snappy', lz4: 'LZ4', zstd: 'ZSTD' } as const

export type KafkaPublisherOptions = PublisherOptions<KafkaConfig>

/**
 * A publisher for Apache Kafka. An acknowledgement means that all in-sync replicas have the event (`acks: -1`).
 *
 * A relay gives each publish call 30 s, unless its option `publishTimeoutMs` is set: a shorter time causes duplicates
 * when a leader dies.
 *
 * @throws OutboxError OPTIONS_INVALID, naming every option that is wrong.
 *
 * @example
 * const publisher = kafkaPublisher({ config: { brokers: ['localhost:9092'] } })
 */
export function kafkaPublisher(options: KafkaPublisherOptions): Publisher {
  const { config } = options
  const settings = settingsOf(options, [...configProblems(config), ...codecProblems(options.compression)])
  warnOfIgnored('kafkaPublisher', sortedConfig(config).ignored)
  const compression = CompressionTypes[compressions[settings.compression]]
  return createPublisher(settings, {
    access: accessOf(config),
    brokers: () => (typeof config.brokers === 'function' ? config.brokers() : config.brokers),
    open: (signals) => openKafkaJsSession({ ...settings, config, compression }, signals),
  })
}

/** kafkajs uses a function that throws for a missing codec. */
function codecProblems(compression: Compression = 'none'): Problem[] {
  // Another word is refused as an option.
  if (compression === 'none' || !Object.hasOwn(compressions, compression)) return []
  const codecs = CompressionCodecs as Record<number, (() => unknown) | undefined>
  try {
    if (codecs[CompressionTypes[compressions[compression]]]?.() !== undefined) return []
  } catch {
    // It is missing.
  }
  return [{ path: 'compression', message: 'needs a codec in CompressionCodecs of kafkajs' }]
}

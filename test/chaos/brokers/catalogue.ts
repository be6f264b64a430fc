import { kafkaCluster } from './kafka-cluster.ts'
import { kafka } from './kafka.ts'
import { rabbitMq, rabbitMqForReceivers } from './rabbitmq.ts'
import type { BrokerPlan } from './real-broker.ts'
import { redis } from './redis.ts'
import { sqs } from './sqs.ts'

/** The real brokers for campaigns. */
export const realBrokers = {
  redis,
  kafka,
  'kafka-cluster': kafkaCluster,
  rabbitmq: rabbitMq,
  'rabbitmq-quorum': rabbitMqForReceivers('quorum'),
  'rabbitmq-classic': rabbitMqForReceivers('classic'),
  sqs,
} as const satisfies Record<string, BrokerPlan>

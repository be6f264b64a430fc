import { httpPublisherTable } from '../../packages/relay-http/src/options.ts'
import { kafkaPublisherTable } from '../../packages/relay-kafka/src/options.ts'
import { kafkaReaderTable } from '../../packages/relay-kafka/src/reader.ts'
import { kafkaReceiverTable } from '../../packages/relay-kafka/src/receiver.ts'
import { memoryBrokerTable } from '../../packages/relay-memory/src/broker.ts'
import { memoryPublisherTable } from '../../packages/relay-memory/src/publisher.ts'
import { rabbitMqPublisherTable, rabbitMqReaderTable } from '../../packages/relay-rabbitmq/src/options.ts'
import { rabbitMqReceiverTable } from '../../packages/relay-rabbitmq/src/receiver-options.ts'
import { redisPublisherTable } from '../../packages/relay-redis-streams/src/options.ts'
import { redisReaderTable } from '../../packages/relay-redis-streams/src/reader.ts'
import { redisReceiverTable } from '../../packages/relay-redis-streams/src/receiver-options.ts'
import { sqsPublisherTable, sqsReceiverTable } from '../../packages/relay-sqs-fifo/src/options.ts'
import { snsPublisherTable } from '../../packages/relay-sqs-fifo/src/sns/publisher.ts'
import { telemetryTable } from '../../packages/telemetry/src/options.ts'
import { coreOptions } from './core-options.ts'
import type { Described } from './read-options.ts'

const http = 'packages/relay-http/src'

/** Interfaces of options that users pass to a factory or an operator action. */
export const described: readonly Described[] = [
  ...coreOptions,
  {
    title: 'kafkaPublisher',
    text: 'From `@inorder/relay-kafka` and `@inorder/relay-kafka/platformatic`.',
    file: 'packages/relay-kafka/src/options.ts',
    interface: 'PublisherOptions',
    table: kafkaPublisherTable,
  },
  {
    title: 'kafkaReader',
    text: 'From `@inorder/relay-kafka` and `@inorder/relay-kafka/platformatic`.',
    file: 'packages/relay-kafka/src/reader.ts',
    interface: 'ReaderOptions',
    table: kafkaReaderTable,
  },
  {
    title: 'kafkaReceiver',
    text: 'From `@inorder/relay-kafka` and `@inorder/relay-kafka/platformatic`.',
    file: 'packages/relay-kafka/src/receiver.ts',
    interface: 'ReceiverOptions',
    table: kafkaReceiverTable,
  },
  {
    title: 'sqsFifoPublisher',
    text: 'From `@inorder/relay-sqs-fifo`.',
    file: 'packages/relay-sqs-fifo/src/options.ts',
    interface: 'SqsFifoPublisherOptions',
    table: sqsPublisherTable,
  },
  {
    title: 'snsFifoPublisher',
    text: 'From `@inorder/relay-sqs-fifo/sns`. It also takes `format`, `binary`, `cloudEvents`, `maxRun` and `concurrency` of `sqsFifoPublisher`.',
    file: 'packages/relay-sqs-fifo/src/sns/publisher.ts',
    interface: 'SnsFifoPublisherOptions',
    table: snsPublisherTable,
  },
  {
    title: 'sqsFifoReader',
    text: 'From `@inorder/relay-sqs-fifo`.',
    file: 'packages/relay-sqs-fifo/src/options.ts',
    interface: 'SqsFifoReaderOptions',
  },
  {
    title: 'sqsFifoReceiver',
    text: 'From `@inorder/relay-sqs-fifo`.',
    file: 'packages/relay-sqs-fifo/src/options.ts',
    interface: 'SqsFifoReceiverOptions',
    table: sqsReceiverTable,
  },
  {
    title: 'rabbitMqPublisher',
    text: 'From `@inorder/relay-rabbitmq`.',
    file: 'packages/relay-rabbitmq/src/options.ts',
    interface: 'RabbitMqPublisherOptions',
    table: rabbitMqPublisherTable,
  },
  {
    title: 'rabbitMqReader',
    text: 'From `@inorder/relay-rabbitmq`.',
    file: 'packages/relay-rabbitmq/src/options.ts',
    interface: 'RabbitMqReaderOptions',
    table: rabbitMqReaderTable,
  },
  {
    title: 'rabbitMqReceiver',
    text: 'From `@inorder/relay-rabbitmq`.',
    file: 'packages/relay-rabbitmq/src/receiver-options.ts',
    interface: 'RabbitMqReceiverOptions',
    table: rabbitMqReceiverTable,
  },
  {
    title: 'redisStreamsPublisher',
    text: 'From `@inorder/relay-redis-streams`.',
    file: 'packages/relay-redis-streams/src/options.ts',
    interface: 'RedisStreamsOptions',
    table: redisPublisherTable,
  },
  {
    title: 'redisStreamsReader',
    text: 'From `@inorder/relay-redis-streams`.',
    file: 'packages/relay-redis-streams/src/reader.ts',
    interface: 'RedisStreamsReaderOptions',
    table: redisReaderTable,
  },
  {
    title: 'redisStreamsReceiver',
    text: 'From `@inorder/relay-redis-streams`.',
    file: 'packages/relay-redis-streams/src/receiver-options.ts',
    interface: 'RedisStreamsReceiverOptions',
    table: redisReceiverTable,
  },
  {
    title: 'httpPublisher',
    text: 'From `@inorder/relay-http`.',
    file: `${http}/options.ts`,
    interface: 'HttpPublisherOptions',
    table: httpPublisherTable,
  },
  { title: 'httpPublisher, endpoint', text: 'One receiver.', file: `${http}/endpoint.ts`, interface: 'HttpEndpoint' },
  {
    title: 'cloudEvents',
    text: 'The option of the publishers above that makes every event a CloudEvent, see [CloudEvents](messages.md#cloudevents).',
    file: 'packages/core/src/cloudevents/envelope.ts',
    interface: 'CloudEventsOptions',
  },
  {
    title: 'memoryBroker',
    text: 'From `@inorder/relay-memory`.',
    file: 'packages/relay-memory/src/broker.ts',
    interface: 'MemoryBrokerOptions',
    table: memoryBrokerTable,
  },
  {
    title: 'memoryPublisher',
    text: 'From `@inorder/relay-memory`.',
    file: 'packages/relay-memory/src/publisher.ts',
    interface: 'MemoryPublisherOptions',
    table: memoryPublisherTable,
  },
  {
    title: 'memoryReceiver',
    text: 'From `@inorder/relay-memory`.',
    file: 'packages/relay-memory/src/receiver.ts',
    interface: 'MemoryReceiverOptions',
  },
  {
    title: 'createDashboard',
    text: 'From `@inorder/dashboard`, see [the dashboard](../how-to/use-the-dashboard.md).',
    file: 'packages/dashboard/src/options.ts',
    interface: 'DashboardOptions',
  },
  {
    title: 'InorderModule',
    text: 'The module for NestJS, `@inorder/nestjs`, see [its page](../how-to/use-nestjs.md).',
    file: 'packages/nestjs/src/options.ts',
    interface: 'InorderModuleOptions',
  },
  {
    title: 'InorderModule.forConsumer',
    text: 'A consumer in NestJS. Its `useFactory` returns the options of `createConsumer`.',
    file: 'packages/nestjs/src/options.ts',
    interface: 'InorderConsumerOptions',
  },
  {
    title: 'createTelemetry',
    text: 'OpenTelemetry for an outbox, `@inorder/telemetry`.',
    file: 'packages/telemetry/src/options.ts',
    interface: 'TelemetryOptions',
    table: telemetryTable,
  },
  {
    title: 'telemetry.publisher',
    text: 'The second argument.',
    file: 'packages/telemetry/src/publisher.ts',
    interface: 'WrapOptions',
  },
]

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

/** Interfaces of options that users pass to a factory or an operator action. */
export const described: readonly Described[] = [
  ...coreOptions,
  {
    title: 'kafkaPublisher',
    text: 'Publishes the events of a relay to Kafka. Import it from `@inorder/relay-kafka` if you use kafkajs, or from `@inorder/relay-kafka/platformatic`.',
    interface: 'PublisherOptions',
    table: kafkaPublisherTable,
  },
  {
    title: 'kafkaReader',
    text: 'Reads Kafka topics, so that [`verify`](#verify) can compare them with the outbox. Import it from `@inorder/relay-kafka` if you use kafkajs, or from `@inorder/relay-kafka/platformatic`.',
    interface: 'ReaderOptions',
    inPackage: 'relay-kafka',
    table: kafkaReaderTable,
  },
  {
    title: 'kafkaReceiver',
    text: 'Receives messages from Kafka for a consumer. Import it from `@inorder/relay-kafka` if you use kafkajs, or from `@inorder/relay-kafka/platformatic`.',
    interface: 'ReceiverOptions',
    table: kafkaReceiverTable,
  },
  {
    title: 'sqsFifoPublisher',
    text: 'Publishes the events of a relay to SQS FIFO queues. Import it from `@inorder/relay-sqs-fifo`.',
    interface: 'SqsFifoPublisherOptions',
    table: sqsPublisherTable,
  },
  {
    title: 'snsFifoPublisher',
    text: 'Publishes the events of a relay to SNS FIFO topics. Import it from `@inorder/relay-sqs-fifo/sns`. It also takes the options `format`, `binary`, `cloudEvents`, `maxRun` and `concurrency` of [`sqsFifoPublisher`](#sqsfifopublisher).',
    interface: 'SnsFifoPublisherOptions',
    table: snsPublisherTable,
  },
  {
    title: 'sqsFifoReader',
    text: 'Reads SQS queues, so that [`verify`](#verify) can compare them with the outbox. Import it from `@inorder/relay-sqs-fifo`.',
    interface: 'SqsFifoReaderOptions',
  },
  {
    title: 'sqsFifoReceiver',
    text: 'Receives messages from an SQS FIFO queue for a consumer. Import it from `@inorder/relay-sqs-fifo`.',
    interface: 'SqsFifoReceiverOptions',
    table: sqsReceiverTable,
  },
  {
    title: 'rabbitMqPublisher',
    text: 'Publishes the events of a relay to RabbitMQ. Import it from `@inorder/relay-rabbitmq`.',
    interface: 'RabbitMqPublisherOptions',
    table: rabbitMqPublisherTable,
  },
  {
    title: 'rabbitMqReader',
    text: 'Reads RabbitMQ queues, so that [`verify`](#verify) can compare them with the outbox. Import it from `@inorder/relay-rabbitmq`.',
    interface: 'RabbitMqReaderOptions',
    table: rabbitMqReaderTable,
  },
  {
    title: 'rabbitMqReceiver',
    text: 'Receives messages from RabbitMQ for a consumer. Import it from `@inorder/relay-rabbitmq`.',
    interface: 'RabbitMqReceiverOptions',
    table: rabbitMqReceiverTable,
  },
  {
    title: 'redisStreamsPublisher',
    text: 'Publishes the events of a relay to Redis streams. Import it from `@inorder/relay-redis-streams`.',
    interface: 'RedisStreamsOptions',
    table: redisPublisherTable,
  },
  {
    title: 'redisStreamsReader',
    text: 'Reads Redis streams, so that [`verify`](#verify) can compare them with the outbox. Import it from `@inorder/relay-redis-streams`.',
    interface: 'RedisStreamsReaderOptions',
    table: redisReaderTable,
  },
  {
    title: 'redisStreamsReceiver',
    text: 'Receives messages from Redis streams for a consumer. Import it from `@inorder/relay-redis-streams`.',
    interface: 'RedisStreamsReceiverOptions',
    table: redisReceiverTable,
  },
  {
    title: 'httpPublisher',
    text: 'Sends the events of a relay as signed [webhooks](../topics/webhooks.md). Import it from `@inorder/relay-http`.',
    interface: 'HttpPublisherOptions',
    table: httpPublisherTable,
  },
  {
    title: 'httpPublisher, endpoint',
    text: 'An endpoint is a server that receives your webhooks. It has these fields.',
    interface: 'HttpEndpoint',
  },
  {
    title: 'cloudEvents',
    text: 'The option `cloudEvents` of a publisher has these fields. [CloudEvents](messages.md#cloudevents) describes the resulting messages.',
    interface: 'CloudEventsOptions',
  },
  {
    title: 'memoryBroker',
    text: 'Creates a broker in memory, for tests. Import it from `@inorder/relay-memory`.',
    interface: 'MemoryBrokerOptions',
    table: memoryBrokerTable,
  },
  {
    title: 'memoryPublisher',
    text: 'Publishes the events of a relay to a `memoryBroker`. Import it from `@inorder/relay-memory`.',
    interface: 'MemoryPublisherOptions',
    table: memoryPublisherTable,
  },
  {
    title: 'memoryReceiver',
    text: 'Receives messages from a `memoryBroker` for a consumer. Import it from `@inorder/relay-memory`.',
    interface: 'MemoryReceiverOptions',
  },
  {
    title: 'createDashboard',
    text: 'Creates [the dashboard](../topics/dashboard.md) for your own HTTP server. Import it from `@inorder/dashboard`.',
    interface: 'DashboardOptions',
  },
  {
    title: 'InorderModule',
    text: 'Adds an outbox to a [NestJS application](../topics/nestjs.md). Import it from `@inorder/nestjs`.',
    interface: 'InorderModuleOptions',
  },
  {
    title: 'InorderModule.forConsumer',
    text: 'Adds a consumer to a NestJS application. Next to the options below, pass a `useFactory` that returns the options of [`createConsumer`](#createconsumer).',
    interface: 'InorderConsumerOptions',
  },
  {
    title: 'serveMetrics',
    text: 'Starts an HTTP server that answers `/metrics` for Prometheus. Import it from `@inorder/telemetry/prometheus`. It also takes the options of [`createMetrics`](#createmetrics).',
    interface: 'ServeMetricsOptions',
  },
  {
    title: 'createMetrics',
    text: 'Collects Prometheus metrics for a route of your own HTTP server. Import it from `@inorder/telemetry/prometheus`, and call it before you start relays and consumers. To observe several outboxes or consumers, pass one object of options for each, as separate arguments.',
    interface: 'TelemetryOptions',
    table: telemetryTable,
    omitted: ['meterProvider'],
  },
  {
    title: 'createTelemetry',
    text: 'Reports the metrics and traces of an outbox or a consumer to OpenTelemetry. Import it from `@inorder/telemetry`.',
    interface: 'TelemetryOptions',
    table: telemetryTable,
  },
  {
    title: 'telemetry.publisher',
    text: '`telemetry.publisher(publisher, options)` wraps a publisher, so that its calls to the broker appear in traces and metrics.',
    interface: 'WrapOptions',
  },
]

// Loaded before a program, as the documentation of OpenTelemetry says: the SDK, and the instrumentations of the clients of
// Kafka, RabbitMQ, AWS and HTTP. Spans stay in memory.
const { W3CTraceContextPropagator } = require('@opentelemetry/core')
const { registerInstrumentations } = require('@opentelemetry/instrumentation')
const { AmqplibInstrumentation } = require('@opentelemetry/instrumentation-amqplib')
const { AwsInstrumentation } = require('@opentelemetry/instrumentation-aws-sdk')
const { HttpInstrumentation } = require('@opentelemetry/instrumentation-http')
const { KafkaJsInstrumentation } = require('@opentelemetry/instrumentation-kafkajs')
const { InMemorySpanExporter, NodeTracerProvider, SimpleSpanProcessor } = require('@opentelemetry/sdk-trace-node')

const exporter = new InMemorySpanExporter()
// The instrumentation of AWS leaves a message alone unless all fields of the propagator fit, so baggage is left out.
const propagator = new W3CTraceContextPropagator()
new NodeTracerProvider({ spanProcessors: [new SimpleSpanProcessor(exporter)] }).register({ propagator })
registerInstrumentations({
  instrumentations: [
    new KafkaJsInstrumentation(),
    new AmqplibInstrumentation(),
    new AwsInstrumentation(),
    new HttpInstrumentation(),
  ],
})
globalThis.finishedSpans = () => exporter.getFinishedSpans()

// As modules of CommonJS they are patched as they are required; who imports them later gets the same ones.
require('kafkajs')
require('amqplib')
require('@aws-sdk/client-sqs')
require('node:http')
require('node:module').syncBuiltinESMExports()

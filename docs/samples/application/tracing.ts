import { ConsoleSpanExporter, NodeTracerProvider, SimpleSpanProcessor } from '@opentelemetry/sdk-trace-node'
import type { FastifyInstance } from 'fastify'

const exporter = new ConsoleSpanExporter()
export const tracing = new NodeTracerProvider({ spanProcessors: [new SimpleSpanProcessor(exporter)] })
tracing.register()

/** Starts a span for each POST request. Leave this out if OpenTelemetry already instruments your HTTP server. */
export function traceRequests(server: FastifyInstance): void {
  const tracer = tracing.getTracer('shop')
  server.addHook('preHandler', (request, reply, next) => {
    if (request.method !== 'POST') {
      next()
      return
    }
    tracer.startActiveSpan(`POST ${request.url}`, (span) => {
      reply.raw.once('close', () => span.end())
      next()
    })
  })
}

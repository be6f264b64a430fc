import type { OutboxEvent, Publisher, RunResult } from '@inorder/core'
import type { MeterProvider, TracerProvider } from '@opentelemetry/api'
import { expect, test } from 'vitest'
import { createTelemetry } from '../src/index.ts'

const broken = (): never => {
  throw new Error('an exporter of the user')
}
/** Makes instruments and spans of which each use fails. */
const meterProvider = {
  getMeter: () => ({
    createHistogram: () => ({ record: broken }),
    createCounter: () => ({ add: broken }),
    createObservableGauge: () => ({ addCallback: () => undefined, removeCallback: () => undefined }),
    addBatchObservableCallback: () => undefined,
    removeBatchObservableCallback: () => undefined,
  }),
} as unknown as MeterProvider
const span = { setAttributes: broken, setStatus: broken, end: broken }
const tracers = {
  'a span that cannot be started': { getTracer: () => ({ startSpan: broken }) },
  'a span that cannot be ended': { getTracer: () => ({ startSpan: () => span }) },
}

function publisherOf(publish: () => Promise<RunResult>): Publisher {
  return {
    name: 'inner',
    capabilities: {
      maxEventBytes: 1024,
      maxRun: 100,
      order: 'key',
      dedupe: { by: 'none', windowMs: 0 },
      fence: 'none',
      tombstones: true,
      headers: true,
      confirms: 'memory',
    },
    connect: () => Promise.resolve(),
    destination: () => 'orders',
    publish,
    check: () => Promise.resolve({ ok: true, findings: [] }),
    close: () => Promise.resolve(),
  }
}

test.each(Object.entries(tracers))(
  '%s changes nothing for the event: it is published once, with its answer',
  async (_, tracer) => {
    const telemetry = createTelemetry({ meterProvider, tracerProvider: tracer as unknown as TracerProvider })
    let calls = 0
    const answer = { acknowledged: 0 }
    const publisher = telemetry.publisher(
      publisherOf(() => {
        calls += 1
        return Promise.resolve(answer)
      }),
    )
    expect(await publisher.publish([], AbortSignal.timeout(1000))).toBe(answer)
    expect(calls).toBe(1)
    const refusing = telemetry.publisher(publisherOf(() => Promise.reject(new Error('of the broker'))))
    await expect(refusing.publish([], AbortSignal.timeout(1000))).rejects.toThrow('of the broker')
    await telemetry.close()
  },
)

test('a wrapped publisher says what its destination answers, if the inner one does', async () => {
  const telemetry = createTelemetry({ meterProvider })
  const inner = publisherOf(broken)
  expect(telemetry.publisher(inner)).not.toHaveProperty('answering')
  const wrapped = telemetry.publisher({ ...inner, answering: () => Promise.resolve('nothing') })
  expect(await wrapped.answering?.({} as OutboxEvent, AbortSignal.timeout(1000))).toBe('nothing')
  await telemetry.close()
})

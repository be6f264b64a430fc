import { describe, expect, it } from 'vitest'
import { OutboxError } from '../../src/contract/errors.ts'
import { defineEvents } from '../../src/write/event-registry.ts'
import type { Publisher } from '../../src/contract/publisher.ts'
import { readOutboxOptions } from '../../src/write/outbox-options.ts'
import { readRelayOptions, type RelayOptions, type RelaySettings } from '../../src/relay/relay-options.ts'

const client = { name: 'none', session: 0, transaction: 0, connect: 0 } as never
const capabilities = { maxEventBytes: 1, maxRun: Infinity, dedupe: { by: 'none', windowMs: 0 } }
const publisher = {
  ...Object.fromEntries(['name', 'connect', 'destination', 'publish', 'check', 'close'].map((member) => [member, 0])),
  capabilities,
} as unknown as Publisher

function problemsOf(read: () => unknown): string[] {
  try {
    read()
  } catch (error) {
    if (error instanceof OutboxError && error.code === 'OPTIONS_INVALID') return error.problems.map(({ path }) => path)
    throw error
  }
  return []
}
const relayProblems = (options: object): string[] => problemsOf(() => readRelayOptions({ publisher, ...options }))

describe('the options of an outbox', () => {
  it('are its client, with defaults for the rest', () => {
    expect(readOutboxOptions({ client })).toEqual({ client, schema: 'outbox', maxPayloadBytes: 900_000 })
    expect(readOutboxOptions({ client, schema: undefined as never })).toMatchObject({ schema: 'outbox' })
  })

  it('are refused in one error', () => {
    const bad = { schema: '', maxPayloadBytes: 64 * 1024 * 1024 + 1, serialize: 'json', shema: 'x' }
    expect(problemsOf(() => readOutboxOptions(bad as never))).toEqual([
      'schema',
      'maxPayloadBytes',
      'serialize',
      'shema',
      'client',
    ])
  })

  it('accept a registry and nothing similar, and a boolean for serializeWrites', () => {
    expect(problemsOf(() => readOutboxOptions({ client, serializeWrites: false, events: defineEvents({}) }))).toEqual(
      [],
    )
    for (const bad of [{ events: {} }, { events: { definitions: {} } }, { serializeWrites: 'yes' }])
      expect(problemsOf(() => readOutboxOptions({ client, ...bad } as never))).toEqual(Object.keys(bad))
  })
})

describe('the options of a relay', () => {
  const milliseconds = Object.keys(readRelayOptions({ publisher })).filter(
    (name) => name.endsWith('Ms') && name !== 'retainPublishedMs',
  )

  it('are its publisher, with the documented defaults for the rest', () => {
    expect(readRelayOptions({ publisher })).toMatchObject({
      group: 'default',
      topics: null,
      pollMinMs: 10,
      pollMaxMs: 200,
      pollLimit: 1000,
      batchSize: 100,
      batchBytes: 1024 * 1024,
      maxInFlight: 10_000,
      maxInFlightBytes: 64 * 1024 * 1024,
      maxInFlightPerDestination: 2500,
      publishTimeoutMs: 5000,
      publishGraceMs: 1000,
      leaseMs: 10_000,
      backoffMinMs: 1000,
      backoffMaxMs: 60_000,
      maxAttempts: 10,
      onExhausted: 'block',
      breakerMinMs: 100,
      breakerMaxMs: 1000,
      listen: true,
    })
  })

  it('use the publish timeout of the publisher, unless publishTimeoutMs is set', () => {
    const needing = (publishTimeoutMs: number | undefined): Publisher =>
      ({ ...publisher, capabilities: { ...capabilities, publishTimeoutMs } }) as Publisher
    const timeout = (options: RelayOptions): number => readRelayOptions(options).publishTimeoutMs
    expect(timeout({ publisher: needing(30_000) })).toBe(30_000)
    expect(timeout({ publisher: needing(30_000), publishTimeoutMs: 1000 })).toBe(1000)
    expect(timeout({ publisher: needing(200) })).toBe(5000)
    expect(timeout({ publisher: needing(undefined) })).toBe(5000)
  })

  it.each<[Partial<RelayOptions>, readonly number[]]>([
    [{}, [20, 5000, 900_000, 30_000]],
    [{ maxAttempts: 3, backoffMinMs: 10, backoffMaxMs: 20, breakerMaxMs: 200 }, [3, 10, 20, 200]],
    [{ backoffMaxMs: 2000 }, [20, 2000, 2000, 30_000]],
    [{ backoffMinMs: 1e6, breakerMinMs: 1e6 }, [20, 1e6, 1e6, 1e6]],
  ])('take the defaults of the publisher for what %j leaves out', (given, expected) => {
    const defaults = { maxAttempts: 20, backoffMinMs: 5000, backoffMaxMs: 900_000, breakerMaxMs: 30_000 }
    const suggesting = { ...publisher, capabilities: { ...capabilities, defaults } } as Publisher
    const { maxAttempts, backoffMinMs, backoffMaxMs, breakerMaxMs } = readRelayOptions({
      ...given,
      publisher: suggesting,
    })
    expect([maxAttempts, backoffMinMs, backoffMaxMs, breakerMaxMs]).toEqual(expected)
  })

  it('retain published events for up to a hundred years, not at all, or forever', () => {
    for (const retainPublishedMs of [0, 0.5, 2 ** 31, Infinity])
      expect(relayProblems({ retainPublishedMs })).toEqual([])
    for (const retainPublishedMs of [-1, NaN, 4e12, '7 days'])
      expect(relayProblems({ retainPublishedMs })).toEqual(['retainPublishedMs'])
  })

  it('refuse a time that a timer cannot hold, because it would fire immediately', () => {
    expect(milliseconds.length).toBeGreaterThan(8)
    for (const name of milliseconds) {
      expect(relayProblems({ [name]: 2 ** 31 })).toContain(name)
      expect(relayProblems({ [name]: Infinity })).toContain(name)
      expect(relayProblems({ [name]: -1 })).toContain(name)
      expect(relayProblems({ [name]: '100' })).toContain(name)
    }
  })

  it.each<[keyof RelaySettings, keyof RelayOptions]>([
    ['pollMaxMs', 'pollMinMs'],
    ['backoffMaxMs', 'backoffMinMs'],
    ['breakerMaxMs', 'breakerMinMs'],
  ])('%s is at least %s, as option and as default', (most, least) => {
    expect(relayProblems({ [most]: 50, [least]: 51 })).toEqual([most])
    expect(relayProblems({ [most]: 50, [least]: 50 })).toEqual([])
    expect(relayProblems({ [least]: 1_000_000 })).toEqual([])
    expect(readRelayOptions({ publisher, [least]: 1_000_000 })[most]).toBe(1_000_000)
  })

  it('accept Infinity only for strict ordering', () => {
    expect(relayProblems({ maxAttempts: Infinity })).toEqual([])
    for (const name of ['pollLimit', 'batchSize', 'maxInFlight', 'maxInFlightBytes']) {
      expect(relayProblems({ [name]: Infinity })).toEqual([name])
    }
  })

  it.each<[string, unknown]>([
    ['none', undefined],
    ['a number instead', 7],
    ['no largest batch', { ...capabilities, maxRun: undefined }],
    ['a largest batch of 0', { ...capabilities, maxRun: 0 }],
    ['a largest batch that is not a number', { ...capabilities, maxRun: NaN }],
    ['a negative largest event', { ...capabilities, maxEventBytes: -1 }],
    ['a suggestion of no attempts', { ...capabilities, defaults: { maxAttempts: 0 } }],
    ['a suggestion for another option', { ...capabilities, defaults: { leaseMs: 500 } }],
    ['no deduplication window', { ...capabilities, dedupe: undefined }],
    ['a required timeout above the timer limit', { ...capabilities, publishTimeoutMs: Infinity }],
    ['a deduplication window as text', { ...capabilities, dedupe: { by: 'broker', windowMs: '5 min' } }],
  ])('refuse a publisher with invalid capabilities: %s', (_, given) => {
    expect(new Set(relayProblems({ publisher: { ...publisher, capabilities: given } }))).toEqual(new Set(['publisher']))
  })

  it('are refused in one error, missing and unknown ones included', () => {
    const bad = {
      publsher: publisher,
      batchSize: 0,
      topics: [],
      onExhausted: 'drop',
      listen: 1,
      pollMinMs: 300,
      pollMaxMs: 200,
    }
    expect(problemsOf(() => readRelayOptions(bad as never)).toSorted()).toEqual(
      ['publsher', 'publisher', 'batchSize', 'topics', 'onExhausted', 'listen', 'pollMaxMs'].toSorted(),
    )
    for (const nothing of [undefined, null, 'fast'])
      expect(problemsOf(() => readRelayOptions(nothing as never))).toEqual(['options'])
    expect(problemsOf(() => readRelayOptions({ publisher: { name: 'half' } as never }))).toEqual(['publisher'])
  })
})

import { createRequire } from 'node:module'
import { errorText } from '@inorder/core/internal/kit'
import { describe, expect, it } from 'vitest'
import { answers, type Verdict } from '../src/answers.ts'
import { topicFailure, verdictOf, verdictOfTries } from '../src/failure.ts'
import { findingsOf } from '../src/findings.ts'
import { protocolErrors } from './protocol-errors.ts'

/** What kafkajs makes of the code in an answer. */
const { createErrorFromCode } = createRequire(import.meta.url)('kafkajs/src/protocol/error') as {
  createErrorFromCode: (code: number) => Error
}
const codeOf = (name: string): number => protocolErrors.find((each) => each.name === name)?.code ?? Number.NaN

/** An error as kafkajs wraps it after its last try: its own around that of the broker. */
function answered(name: string): Error {
  const inner = createErrorFromCode(codeOf(name))
  return Object.assign(new Error(inner.message, { cause: inner }), { name: 'KafkaJSNumberOfRetriesExceeded' })
}

const named = (name: string, more: object = {}): Error => Object.assign(new Error('text'), { name, ...more })

describe('an error code of Kafka', () => {
  it('is in the table with its own name and code', () => {
    const known = new Map(protocolErrors.map(({ name, code }) => [name, code]))
    for (const [name, code] of Object.values(answers).flatMap((each) => Object.entries(each)))
      expect([name, known.get(name)]).toEqual([name, code])
  })

  it.each(protocolErrors)('has its outcome even if kafkajs does not know it: $code $name', ({ name }) => {
    const verdicts = Object.keys(answers) as (keyof typeof answers)[]
    expect(verdictOf(answered(name))).toBe(verdicts.find((verdict) => name in answers[verdict]) ?? 'unknown')
  })

  it('is permanent only when it is about the record', () => {
    const failing = protocolErrors.filter(({ name }) => verdictOf(answered(name)) === 'record')
    expect(failing.map(({ name }) => name)).toEqual(['MESSAGE_TOO_LARGE', 'RECORD_LIST_TOO_LARGE', 'INVALID_RECORD'])
  })

  it('never blames the event when Kafka calls it retriable, except for a corrupt record', () => {
    const blaming = protocolErrors.filter(
      ({ name, retriable }) => retriable && ['record', 'unknown'].includes(verdictOf(answered(name))),
    )
    expect(blaming.map(({ name }) => name)).toEqual(['CORRUPT_MESSAGE'])
  })

  it.each([
    ['INVALID_TIMESTAMP', /Correct its clock/],
    ['POLICY_VIOLATION', /Azure Event Hubs does so while it throttles/],
    ['LEADER_NOT_AVAILABLE', /has no leader\. Start the brokers/],
    ['UNKNOWN_TOPIC_OR_PARTITION', /Create it/],
    ['TOPIC_AUTHORIZATION_FAILED', /Grant it Write and Describe/],
  ])('that stops a topic comes with a fix: %s', (name, text) => {
    expect(topicFailure(answered(name), 'orders')).toMatchObject({
      kind: 'unavailable',
      destination: 'orders',
      cause: expect.objectContaining({ message: expect.stringMatching(text) as string }) as Error,
    })
  })
})

describe('an error of the Kafka client', () => {
  it.each<[Verdict, unknown]>([
    ['session', named('KafkaJSConnectionError', { code: 'ECONNREFUSED' })],
    ['session', named('KafkaJSConnectionError', { code: 'CERT_HAS_EXPIRED' })],
    ['session', named('KafkaJSConnectionError')],
    ['session', named('KafkaJSSASLAuthenticationError')],
    ['session', named('KafkaJSBrokerNotFound')],
    ['topic', named('KafkaJSNotImplemented')],
    ['unknown', named('KafkaJSConnectionError', { code: 'ECONNRESET' })],
    ['unknown', named('KafkaJSConnectionClosedError')],
    ['unknown', named('KafkaJSRequestTimeoutError')],
    ['unknown', new DOMException('Aborted', 'AbortError')],
    ['unknown', new Error('connect ECONNREFUSED')],
    ['unknown', 'text'],
    ['unknown', undefined],
    ['unknown', null],
    ['unknown', { cause: { cause: {} } }],
  ])('is %s: %s', (verdict, error) => {
    expect(verdictOf(error)).toBe(verdict)
  })

  it('is an outage of the whole broker when the metadata of a topic cannot be read', () => {
    const failure = topicFailure(new Error('ECONNREFUSED'), 'orders')
    expect(failure.kind).toBe('unavailable')
    expect(failure.destination).toBeUndefined()
  })
})

describe('a batch that the client tried several times', () => {
  const lost = named('KafkaJSRequestTimeoutError')

  it.each<[Verdict, string, unknown[]]>([
    ['partition', 'every attempt was refused', [answered('LEADER_NOT_AVAILABLE'), answered('NOT_ENOUGH_REPLICAS')]],
    ['unknown', 'one attempt got no answer', [lost, answered('NOT_ENOUGH_REPLICAS')]],
    ['unknown', 'no try ended', []],
    ['topic', 'the last answer is about the topic', [lost, answered('TOPIC_AUTHORIZATION_FAILED')]],
    ['record', 'the last answer is about its records', [lost, answered('MESSAGE_TOO_LARGE')]],
  ])('is %s when %s', (verdict, _, tries) => {
    expect(verdictOfTries(tries)).toBe(verdict)
  })
})

describe('the settings of a topic', () => {
  const options = { maxEventBytes: 1_000_000, partitions: undefined }
  const safe = {
    topic: 'orders',
    partitions: 6,
    partitionsBefore: undefined,
    leastReplicas: 3,
    withoutLeader: 0,
    config: {
      'min.insync.replicas': '2',
      'unclean.leader.election.enable': 'false',
      'cleanup.policy': 'delete',
      'max.message.bytes': '1048588',
      'retention.ms': '604800000',
      'retention.bytes': '-1',
    },
  }

  it('that are safe have no findings', () => {
    expect(findingsOf(safe, options)).toEqual([])
  })

  it.each([
    [{ leastReplicas: 1, config: { ...safe.config, 'min.insync.replicas': '1' } }, 'one replica'],
    [{ config: { ...safe.config, 'min.insync.replicas': '1' } }, 'an acknowledgement can mean one replica'],
    [{ config: { ...safe.config, 'min.insync.replicas': '4' } }, 'every write is refused'],
    [{ config: { ...safe.config, 'unclean.leader.election.enable': 'true' } }, 'may become leader'],
    [{ config: { ...safe.config, 'cleanup.policy': 'compact,delete' } }, 'compaction'],
    [{ config: { ...safe.config, 'max.message.bytes': '1000' } }, 'max.message.bytes is 1000'],
    [{ config: { ...safe.config, 'retention.ms': '60000' } }, 'retention.ms is 60000'],
    [{ config: { ...safe.config, 'retention.bytes': '1000' } }, 'retention.bytes is 1000'],
    [{ partitionsBefore: 3 }, 'keys have moved'],
    [{ withoutLeader: 2 }, '2 partitions have no leader'],
  ])('that are unsafe are reported: %o', (changes, words) => {
    const findings = findingsOf({ ...safe, ...changes }, options)
    expect(findings.map(({ what }) => what)).toEqual([expect.stringContaining(words)])
    expect(findings.every(({ fix }) => fix !== '')).toBe(true)
  })

  it.each(['payment-authorizations', 'plans-basic'])('keep every word when the doctor hides secrets: %s', (topic) => {
    const findings = findingsOf({ ...safe, topic, leastReplicas: 1, partitionsBefore: 3 }, options)
    const texts = findings.map(({ what }) => what)
    expect(texts.map((text) => errorText(text))).toEqual(texts)
  })

  it('that allow only small records get advice with the option that enqueue checks', () => {
    const [finding] = findingsOf({ ...safe, config: { ...safe.config, 'max.message.bytes': '1000' } }, options)
    expect(finding?.fix).toContain('maxPayloadBytes')
  })
})

import * as sqs from '@aws-sdk/client-sqs'
import type { FailureKind } from '@inorder/core'
import { describe, expect, test } from 'vitest'
import { subjectOf } from '../src/answers.ts'
import { entryFailure, failureOf, failureOfAttempts } from '../src/failure.ts'
import { sqsFifoReader } from '../src/index.ts'
import { regionOf } from '../src/queue-url.ts'

test('a host with several addresses is refused with the error of each', () => {
  const parts = ['::1', '127.0.0.1'].map((address) => new Error(`connect ECONNREFUSED ${address}:1`))
  const error = Object.assign(new AggregateError(parts), { code: 'ECONNREFUSED' })
  const { kind, destination, cause } = failureOf(error, 'orders.fifo')
  expect([kind, destination]).toEqual(['unavailable', undefined])
  expect(String(cause)).toBe('Error: connect ECONNREFUSED ::1:1; connect ECONNREFUSED 127.0.0.1:1')
})

test('an untrusted certificate is reported with the setting that trusts it', () => {
  const error = Object.assign(new Error('self-signed certificate'), { code: 'DEPTH_ZERO_SELF_SIGNED_CERT' })
  expect(String(failureOf(error, 'orders.fifo').cause)).toMatch(/self-signed certificate.*NODE_EXTRA_CA_CERTS/)
})

test.each(['CERT_HAS_EXPIRED', 'ERR_TLS_CERT_ALTNAME_INVALID'])('no authority is advised after %s', (code) => {
  const error = Object.assign(new Error('the certificate is wrong'), { code })
  expect(String(failureOf(error, 'orders.fifo').cause)).not.toContain('authority')
})

describe('an error of AWS', () => {
  /** The class of each error that the SDK has for SQS. */
  const known = Object.entries(sqs).flatMap(([name, value]) =>
    typeof value === 'function' && value.prototype instanceof sqs.SQSServiceException ? [name] : [],
  )
  const named = (name: string): Error => Object.assign(new Error('text'), { name })

  test('is about a known subject, if a send can get it', () => {
    expect(known.length).toBeGreaterThan(20)
    expect(known.filter((name) => subjectOf(name) === undefined)).toEqual([
      'InvalidIdFormat',
      'MessageNotInflight',
      'PurgeQueueInProgress',
      'QueueNameExists',
      'ReceiptHandleIsInvalid',
    ])
  })

  const subjects: [FailureKind, string, readonly string[]][] = [
    ['permanent', 'the message', ['InvalidMessageContents', 'InvalidParameterValueException', 'ValidationError']],
    ['unavailable', 'the queue', ['AccessDenied', 'AWS.SimpleQueueService.NonExistentQueue', 'NotAuthorized']],
    ['unavailable', 'too many requests', ['Throttling', 'ThrottlingException', 'RequestThrottled', 'SlowDown']],
    ['unavailable', 'the clock', ['RequestExpired', 'RequestTimeTooSkewed', 'InvalidSignatureException']],
    [
      'unavailable',
      'the key of the queue',
      [
        'KMS.AccessDeniedException',
        'KMS.DisabledException',
        'KMS.InvalidKeyUsageException',
        'KMS.InvalidStateException',
        'KMS.NotFoundException',
        'KMS.OptInRequired',
        'KMS.ThrottlingException',
        'KMSInternalException',
      ],
    ],
  ]

  test.each(subjects)('is %s for a call and for a single entry when it is about %s: %j', (kind, _, names) => {
    for (const name of names) {
      expect([name, failureOf(named(name), 'orders.fifo').kind]).toEqual([name, kind])
      expect([name, entryFailure({ Code: name, SenderFault: true }, 'orders.fifo').kind]).toEqual([name, kind])
    }
  })

  test('that is a fault of the service does not blame an event', () => {
    for (const name of ['InternalError', 'InternalFailure', 'ServiceUnavailable']) {
      expect(failureOf(named(name), 'orders.fifo')).toMatchObject({ kind: 'unknown', passing: true })
      expect(entryFailure({ Code: name, SenderFault: true }, 'orders.fifo').kind).toBe('transient')
    }
  })
})

describe('a call whose time ended between two attempts', () => {
  const tooSlow = new Error('no answer within 5000 ms')
  const [throttled, failed, lost] = ['RequestThrottled', 'ServiceUnavailable', 'TimeoutError'].map((name) =>
    Object.assign(new Error('text'), { name }),
  )

  test.each<[string, unknown[], object]>([
    ['the shared answer of all attempts', [throttled, throttled], { kind: 'unavailable', retryAfterMs: 1000 }],
    ['unknown and temporary, when the service failed', [throttled, failed], { kind: 'unknown', passing: true }],
    ['unknown when one got no answer', [lost, failed], { kind: 'unknown', cause: tooSlow }],
    ['unknown without any answer', [], { kind: 'unknown', cause: tooSlow }],
  ])('is %s', (_, attempts, expected) => {
    expect(failureOfAttempts(tooSlow, attempts, 'orders.fifo')).toMatchObject(expected)
  })
})

test.each([
  ['orders.fifo', undefined],
  ['arn:aws:sqs:us-east-1:123456789012:orders.fifo', 'us-east-1'],
  ['arn:aws-cn:sqs:cn-north-1:123456789012:orders.fifo', 'cn-north-1'],
  ['https://sqs.eu-central-1.amazonaws.com/123456789012/orders.fifo', 'eu-central-1'],
  ['https://sqs-fips.us-west-2.amazonaws.com/123456789012/orders.fifo', 'us-west-2'],
  ['https://vpce-0a1b-2c3d.sqs.us-east-1.vpce.amazonaws.com/123456789012/orders.fifo', 'us-east-1'],
  ['http://sqs.us-east-1.localhost.localstack.cloud:4566/000000000000/orders.fifo', undefined],
  ['http://127.0.0.1:4566/000000000000/orders.fifo', undefined],
])('the queue %s is in %s', (queue, region) => {
  expect(regionOf(queue)).toBe(region)
})

test.each([
  ['ETIMEDOUT', true],
  ['ECONNRESET', undefined],
])('a TimeoutError of the SDK with the code %s has timedOut %s', (code, timedOut) => {
  const error = Object.assign(new Error('text'), { name: 'TimeoutError', code })
  expect(failureOfAttempts(error, [error], 'orders.fifo').timedOut).toBe(timedOut)
})

test.each<[string, object, true | undefined]>([
  ['an empty 500', { name: 'Unknown', $metadata: { httpStatusCode: 500 } }, true],
  ['a page of HTML with 503', { name: 'SyntaxError', $metadata: { httpStatusCode: 503 } }, true],
  ['a page of HTML with 200', { name: 'SyntaxError', $metadata: { httpStatusCode: 200 } }, true],
  ['an empty 429', { name: 'Unknown', $metadata: { httpStatusCode: 429 } }, true],
  ['a reset', { name: 'TimeoutError', code: 'ECONNRESET' }, true],
  ['an empty 400', { name: 'Unknown', $metadata: { httpStatusCode: 400 } }, undefined],
  ['a timeout', { name: 'TimeoutError' }, undefined],
])('%s can use up an attempt only if a message can have caused it', (_, shape, passing) => {
  const failure = failureOfAttempts(undefined, [Object.assign(new Error('text'), shape)], 'orders.fifo')
  expect([failure.kind, failure.passing]).toEqual(['unknown', passing])
})

test.each([{}, { remove: false }])('the reader with %j is refused, because it would delete messages', (more) => {
  expect(() => sqsFifoReader({ queues: ['orders.fifo'], ...more } as never)).toThrow(
    'remove must be true, because reading deletes',
  )
})

import { type Failure, OutboxError, type RelaySignal } from '@inorder/core'
import { expect, test } from 'vitest'
import { messageOf } from '../src/message-of.ts'
import { createRelayLog } from '../src/relay/relay-log.ts'
import { entryOf } from '../src/relay/signal-entry.ts'

const event = { id: '7', eventId: 'e', topic: 'orders', key: 'a', attempts: 1 }

function call(destination: string, kind?: Failure['kind']): RelaySignal {
  const failure = kind && { kind, cause: new Error('status 500') }
  return { kind: 'published', destination, events: [event], acknowledged: 0, failure, durationMs: 1 } as never
}

test.each<[string, RelaySignal[], string[]]>([
  ['nothing for a call that succeeds, or whose outage has its own line', [call('a'), call('a', 'unavailable')], []],
  [
    'the first failed attempt of each destination',
    [call('a', 'unknown'), call('a', 'rejected'), call('b', 'transient')],
    ['event 7 (orders/a) to a failed: Error: status 500', 'to b'],
  ],
  [
    'a single attempt in the singular',
    [{ kind: 'failed', event, held: true, cause: 'no' } as never],
    ['1 attempt and'],
  ],
])('the log has %s', (_, signals, expected) => {
  const lines: string[] = []
  const log = createRelayLog({ write: (line: string) => lines.push(line) }, false)
  for (const entry of signals.map(entryOf)) if (entry !== undefined) log.write(entry)
  expect(lines).toEqual(expected.map((text) => expect.stringContaining(text) as string))
})

const quotedRequest = new Error("The signature does not match.\nhost:sqs\nx-amz-security-token:FwoTestOnly\n'")

test('the log removes a token that the broker quotes, from the message and from the fields', () => {
  const entry = entryOf({ kind: 'breaker', destination: 'orders.fifo', open: true, cause: quotedRequest })
  expect(entry?.message).toContain('x-amz-security-token:***')
  expect(JSON.stringify(entry)).not.toContain('TestOnly')
})

test('a command removes a token from a foreign error, and keeps a key that looks like one in an error of Inorder', () => {
  expect(messageOf(quotedRequest)).toContain('x-amz-security-token:***')
  expect(messageOf(new OutboxError('OPTIONS_INVALID', 'The key token:7 is paused'))).toContain('token:7')
})

import type { EventInput } from '@inorder/core'
import { kafkaPublisher } from '@inorder/relay-kafka'
import { sqsFifoPublisher } from '@inorder/relay-sqs-fifo'
import { expect, test } from 'vitest'
import { outboxFixture } from '../../../packages/core/test/support/outbox-fixture.ts'

const publishers = [
  kafkaPublisher({ config: { brokers: ['127.0.0.1:1'] } }),
  sqsFifoPublisher({ config: { region: 'eu-central-1' }, queue: 'orders.fifo' }),
]

/** Returns this many headers, which fill their limit with a character. */
function fullHeaders(count: number, character: string): Record<string, string> {
  const headers = Object.fromEntries(Array.from({ length: count }, (_, index) => [`h${index}`, '']))
  const room = 65_536 - JSON.stringify(headers).length
  return { ...headers, h0: character.repeat(Math.floor(room / (Buffer.byteLength(JSON.stringify(character)) - 2))) }
}

test.each([
  ['1,000 headers', fullHeaders(1000, 'x')],
  ['a header of control characters', fullHeaders(1, '\u0001')],
  ['a header that SQS must escape', fullHeaders(1, '\uffff')],
])(
  'the largest event that enqueue accepts, with %s, fits the default publishers of Kafka and SQS',
  async (_, headers) => {
    await using fixture = await outboxFixture()
    const longest = (bytes: number): string => '\u0001'.repeat(bytes)
    const event: Partial<EventInput> = {
      topic: 't'.repeat(249),
      key: longest(1024),
      type: longest(255),
      contentType: longest(255),
      headers,
    }
    await expect(fixture.enqueue({ ...event, payload: 'x'.repeat(900_001) })).rejects.toThrow(
      'maxPayloadBytes (900000)',
    )
    await fixture.enqueue({ ...event, payload: 'x'.repeat(900_000) })
    await fixture.relay().drain()
    expect(fixture.events.flatMap((each) => publishers.map((publisher) => publisher.validate?.(each)))).toEqual([
      undefined,
      undefined,
    ])
  },
)

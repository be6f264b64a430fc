import { expect, it } from 'vitest'
import { type ConsumerLayout, LeftOutInbox } from '../../../src/operate/repair/left-out-inbox.ts'

/** Each letter is an event with that letter as its key. A capital letter is a missing event, and `?` is a missing event without a key. */
function signOf(events: string, layout: Partial<ConsumerLayout>): string | undefined {
  const leftOut = new LeftOutInbox({
    isCompared: () => true,
    copiesHistory: false,
    sources: ['billing'],
    receivedTopics: ['orders'],
    hasSeveralOutboxes: false,
    hasRoute: false,
    ...layout,
  })
  for (const letter of events) {
    const sent = {
      topic: 'orders',
      type: null,
      at: 0,
      hash: letter === '?' ? null : letter.toLowerCase().charCodeAt(0),
    }
    leftOut.add(
      /[a-z]/.test(letter)
        ? { sent, received: { state: 'published' }, outcome: 'handled' }
        : { sent, received: { state: 'absent' }, outcome: 'missing' },
    )
  }
  return leftOut.signsFor('orders', 'us').find(({ needsEvent }) => needsEvent === undefined)?.sentence
}

it.each<[string, string, Partial<ConsumerLayout>, string]>([
  ['some keys never arrive', 'aBaBcD', {}, '3 separate gaps'],
  ['a key has stopped arriving', 'abab' + 'aBaBaB', {}, '3 separate gaps'],
  ['events without a key are missing again and again', 'a?a?a?', {}, '3 separate gaps'],
  ['a route claims keys that never arrive', 'aBaBaB', { hasRoute: true, sources: ['orders'] }, '3 separate gaps'],
  ['a shard has kept the name of the topic', 'aB'.repeat(101), { sources: ['orders'] }, '101 separate gaps'],
  ['an empty inbox reads the stream of a shard', 'AB', { sources: ['orders.a'] }, 'reads "orders.a"'],
  ['an empty inbox reads the queue of a shard', 'AB', { sources: ['orders-shard-3.fifo'] }, 'only one shard'],
  ['nothing has arrived from one outbox', 'AB', { hasSeveralOutboxes: true }, 'in the outbox us'],
])('suspects another inbox if %s', (_, events, layout, sign) => {
  expect(signOf(events, layout)).toContain(sign)
})

it.each<[string, string, Partial<ConsumerLayout>]>([
  ['the inbox was restored', 'abcDEFG', {}],
  ['the broker has lost two periods', 'aBCdEFg', {}],
  ['the keys of scattered losses have arrived again', 'aBaBaCaCbc', {}],
  ['a route names the inbox that reads a shard', 'aB', { hasRoute: true, sources: ['orders.a'] }],
  ['one inbox reads the streams of several shards', 'aB', { sources: ['orders.a', 'orders.b'] }],
  ['the partitions of a topic stood at different events', 'aBaCaDaEFG', { sources: ['orders'] }],
  ['a filter leaves out the scattered events', 'aBaBaB', { isCompared: () => false }],
  ['a name only has a version or a purpose', 'AB', { sources: ['orders.v1', 'orders.fifo', 'orders.billing'] }],
  ['nothing has arrived from any outbox', 'AB', { hasSeveralOutboxes: true, receivedTopics: [] }],
])('suspects no other inbox if %s', (_, events, layout) => {
  expect(signOf(events, layout)).toBeUndefined()
})

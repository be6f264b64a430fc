import { expect, it } from 'vitest'
import type { OutboxEvent } from '../../src/contract/event.ts'
import { readWireHeaders, wireHeaders } from '../../src/contract/wire.ts'

const event: OutboxEvent = {
  id: '42',
  eventId: '0193a0e2-0000-7000-8000-000000000001',
  topic: 'orders',
  key: 'order-42',
  type: null,
  payload: null,
  contentType: 'application/json',
  headers: {},
  attempt: 1,
  requeues: 0,
  createdAt: new Date(0),
}
const origin = '7@1767312379536123'

it('a consumer reads the origin of a message, and does not take it for a header of the event', () => {
  const read = readWireHeaders(wireHeaders({ ...event, origin }))
  expect([read.origin, read.headers]).toEqual([origin, {}])
})

it('an origin that a service has passed on to its own event is not taken for the origin of that event', () => {
  const { 'inorder-origin': passedOn = '' } = wireHeaders({ ...event, origin })
  const next = { ...event, eventId: '0193a0e2-0000-7000-8000-000000000002', headers: { 'inorder-origin': passedOn } }
  expect(readWireHeaders(wireHeaders(next)).origin).toBeUndefined()
  expect(readWireHeaders(wireHeaders({ ...next, origin: '9@1' })).origin).toBe('9@1')
})

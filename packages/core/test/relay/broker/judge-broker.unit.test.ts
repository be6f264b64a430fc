import { expect, it } from 'vitest'
import { isLocal, judgeBroker, type KnownBroker } from '../../../src/relay/broker/judge-broker.ts'

const production: KnownBroker = {
  hosts: 'a.example.com,b.example.com',
  id: 'production',
  seenAtMs: 100,
  isOfThisDatabase: true,
  isInUse: false,
  isAllowed: false,
}

it.each([
  ['its id under another name', 'localhost', 'production', {}, 'known'],
  ['no id, and one of its hosts', 'b.example.com,c.example.com', '', { isInUse: true }, 'known'],
  ['an id where the group has none, and one of its hosts', 'a.example.com', 'x', { id: '' }, 'known'],
  ['another id and other hosts', 'c.example.com', 'x', {}, 'other'],
  ['another id and its hosts', 'a.example.com', 'x', {}, 'new'],
  ['another id and its hosts, beside a running relay', 'a.example.com', 'x', { isInUse: true }, 'doubtful'],
  ['other hosts, in a copy of the database', 'c.example.com', 'x', { isOfThisDatabase: false }, 'new'],
  ['other hosts than a local name', 'c.example.com', 'x', { hosts: 'redis' }, 'new'],
])('a broker with %s (%s, %s, %o) is %s', (_, hosts, id, stored, verdict) => {
  expect(judgeBroker({ hosts, id }, [{ ...production, ...stored }])).toBe(verdict)
})

it('a doubt ends against a broker once the group has stored another id again, even if its relays stop then', () => {
  const own = { hosts: production.hosts, id: 'x' }
  expect([99, 100].map((doubtedAtMs) => judgeBroker(own, [production], doubtedAtMs))).toEqual(['other', 'new'])
})

it.each([
  ['localhost', true],
  ['127.0.0.1', true],
  ['[::1]', true],
  ['redis/2', true],
  ['rabbit/shop.eu', true],
  ['kafka.localhost', true],
  ['host.docker.internal', true],
  ['10.0.0.5', false],
  ['kafka.production.svc', false],
  ['eu-central-1.amazonaws.com', false],
])('whether %s is a local name is %s', (hosts, expected) => {
  expect(isLocal({ hosts, id: '' })).toBe(expected)
})

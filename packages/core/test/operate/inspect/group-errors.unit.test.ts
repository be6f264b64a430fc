import { createHash } from 'node:crypto'
import { describe, expect, it } from 'vitest'
import { fingerprintsOf, isInGroup } from '../../../src/operate/inspect/group-errors.ts'

const id = (n: number, form: 'hex' | 'base64'): string =>
  createHash('sha256')
    .update(String(n))
    .digest(form)
    .replaceAll(/[^a-z\d]/gi, '')

const causes: readonly ((n: number) => string)[] = [
  (n) => `Order ${n}: missing required field 'address'`,
  (n) => `Order ${n}: missing required field 'vatId'`,
  () => 'The tax service responded with 401',
  () => 'The tax service responded with 500',
  (n) => `GET https://crm.example/customers/${n} failed`,
  (n) => `GET https://crm.example/prices/${n} failed`,
  () => 'connect ECONNREFUSED 10.0.0.1:443',
  () => 'connect ECONNREFUSED 10.0.0.2:443',
  () => 'ReferenceError: customerId is not defined',
  () => 'ReferenceError: orderId is not defined',
  // About one in 10,000 random ids has no digit and no capital after a small letter, and gets its own group. These ids all have one.
  (n) => `No such customer: cus_nF${id(n, 'base64').slice(0, 14)}`,
  (n) => `No tax rate for invoice ${id(n, 'hex').slice(0, 24)}`,
  (n) => `The shop can't reach '${id(n, 'base64').slice(0, 5).toLowerCase()} O'Brien', who has no account`,
  (n) => `It answered {"error":"no address","request":"${id(n, 'hex')}"}`,
  (n) => `It answered {"error":"no country","request":"${id(n, 'hex')}"}`,
  (n) => `Invalid text "${id(n, 'hex').replaceAll('', ' ').repeat(9)}`.slice(0, 500),
]

describe('the groups of errors', () => {
  it.each([2, 4, 30, 3000])('have one cause each, if each cause has %i events', (events) => {
    const texts = causes.flatMap((cause, index) => Array.from({ length: events }, (_, n) => cause(index * events + n)))
    const fingerprints = fingerprintsOf(texts)
    expect(new Set(fingerprints).size).toBe(causes.length)
    for (const index of causes.keys()) {
      const members = texts.filter((text) => isInGroup(fingerprints[index * events] ?? '', text))
      expect(members).toEqual(texts.slice(index * events, (index + 1) * events))
    }
  })

  it('are divided by the shape of the outermost message, but not by its values, by a statement or by the errors in between', () => {
    const cause = 'error [23505]: duplicate key'
    const alike = [
      ['Error: No tax for order 1 < ', 'Error: No tax for order 2 < Error: Failed query: select < '],
      ['Error: No mail for order 1 < '],
      ['Error: Update failed < '],
      [
        '',
        'Error: Failed query: select < ',
        'insert into a values ($1) < ',
        'Invalid `prisma.a.create()` invocation: < ',
      ],
    ]
    const fingerprints = fingerprintsOf(
      alike.flatMap((wrappers) => [...wrappers, ...wrappers].map((each) => each + cause)),
    )
    const groups = alike.map((wrappers) => new Set(fingerprints.splice(0, 2 * wrappers.length)))
    expect(groups.map(({ size }) => size)).toEqual([1, 1, 1, 1])
    expect(groups.reduce((all, each) => all.union(each)).size).toBe(4)
  })

  it('stay whole if the outermost message has the name of each customer', () => {
    const texts = ['ann', 'bob', 'cy', 'di'].map(
      (name) => `Error: Could not mail ${name}@example.com < Error: Status 503`,
    )
    const [group = '', ...others] = new Set(fingerprintsOf(texts))
    expect([others, texts.every((text) => isInGroup(group, text))]).toEqual([[], true])
  })

  it('keep their fingerprints when another group has been requeued', () => {
    const [address = [], vatId = []] = causes.map((cause, index) =>
      Array.from({ length: 20 }, (_, n) => cause(20 * index + n)),
    )
    expect(fingerprintsOf(vatId)[0]).toBe(fingerprintsOf([...vatId, ...address])[0])
  })

  it('keep two large causes apart beside a few stray errors', () => {
    const statuses = [...Array.from({ length: 300 }, (_, n) => (n % 2 === 0 ? 401 : 503)), 400, 404, 409, 429, 500]
    expect(new Set(fingerprintsOf(statuses.map((status) => `It responded with ${status}`))).size).toBe(7)
  })

  it('match nothing with a fingerprint that is mistyped', () => {
    expect(['', 'none', 'a-?-b'].some((group) => isInGroup(group, 'Error 1'))).toBe(false)
  })
})

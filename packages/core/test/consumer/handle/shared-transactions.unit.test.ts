import { setImmediate as nextTurn } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { type KeyPart, SharedTransactions } from '../../../src/consumer/handle/shared-transactions.ts'
import type { OutboxEvent } from '../../../src/contract/event.ts'
import type { Failure } from '../../../src/contract/publisher.ts'

/** One connection, and transactions that never end unless they have a failure. */
function hanging(failure?: Failure): {
  run: (key: string, part?: Partial<KeyPart>) => Promise<unknown>
  began: string[]
} {
  const began: string[] = []
  const shared = new SharedTransactions({
    mostKeys: 10,
    timeoutMs: 1000,
    concurrency: () => 1,
    apply(events) {
      began.push(events.map(({ key }) => key).join(''))
      return failure === undefined ? new Promise(() => undefined) : Promise.resolve(failure)
    },
    warn: () => began.push('warning'),
  })
  const usual = { handler: 'orders', isAlone: false, signal: new AbortController().signal }
  return { began, run: (key, part) => shared.run({ ...usual, events: [{ key } as OutboxEvent], ...part }) }
}

it.each<[string, Partial<KeyPart>, string[]]>([
  ['of the same handler shares the transaction', {}, ['abc']],
  ['that must run alone waits for the connection', { isAlone: true }, ['ac']],
  ['of another handler neither shares it nor waits', { handler: 'refunds' }, ['ac', 'b']],
])('a key %s', async (_, part, transactions) => {
  const { run, began } = hanging()
  void Promise.all([run('a'), run('b', part), run('c')])
  await nextTurn()
  expect(began).toEqual(transactions)
})

it('a key that waits for a connection until its deadline spends no attempt', async () => {
  const { run, began } = hanging()
  void run('a')
  await nextTurn()
  const deadline = new AbortController()
  const waiting = run('b', { signal: deadline.signal })
  await nextTurn()
  deadline.abort()
  expect([await waiting, began]).toMatchObject([{ failure: { kind: 'transient' }, events: 1 }, ['a']])
})

it.each([
  ['a deadlock other keys run alone too', '40P01', ['ab', 'warning', 'c', 'd']],
  ['the error of one event other keys still share', '23505', ['ab', 'cd']],
])('after %s', async (_, code, transactions) => {
  const { run, began } = hanging({ kind: 'transient', cause: { code } })
  await Promise.all([run('a'), run('b')])
  await Promise.all([run('c'), run('d')])
  expect(began).toEqual(transactions)
})

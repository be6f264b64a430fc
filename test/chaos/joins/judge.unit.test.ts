import { createRandom } from '@inorder/harness'
import { expect, test } from 'vitest'
import { type JoinsEvidence, judgeJoins, type Wait } from './judge.ts'
import { drawPlan, kinds, type Step } from './plan.ts'

const step = (kind: Step['kind'], name: string, topic: string): Step => ({ kind, name, topic, afterMs: 0 })

// `billing` was there for both producers of `orders`, and `ledger` only for `us`.
const steps = [
  step('first consumer starts', 'billing', 'orders'),
  step('first topic begins', 'eu', 'orders'),
  step('consumer joins', 'ledger', 'orders'),
  step('producer joins', 'us', 'orders'),
  ...kinds.map((kind) => step(kind, 'asia', 'carts')),
]
const late: Wait = { consumer: 'ledger', topic: 'orders', producer: 'eu', endedBy: 'backfill' }
const sound: JoinsEvidence = {
  steps,
  faults: { 'relay killed': 1, 'consumer killed': 1, 'backfill killed': 1 },
  wrongRows: [],
  surprises: [],
  waits: [late],
  advised: [{ consumer: 'ledger', topic: 'orders', by: 'status' }],
}

const findingsOf = (changes: Partial<JoinsEvidence>): string[] =>
  Object.entries(judgeJoins({ ...sound, ...changes })).flatMap(([kind, found]) => found.map(() => kind))

test('a late consumer whose wait a backfill has ended is no finding', () => {
  expect(findingsOf({})).toEqual([])
})

test.for<[string, string, Partial<JoinsEvidence>]>([
  ['a wrong row', 'rows that differ', { wrongRows: ['eu:1'] }],
  ['a repeated event', 'repeated or too early', { surprises: ['eu:1'] }],
  ['a wait of the first consumer', 'needless waits', { waits: [{ ...late, consumer: 'billing' }] }],
  ['a wait for a producer that joined after the consumer', 'needless waits', { waits: [{ ...late, producer: 'us' }] }],
  ['a wait for an unknown origin', 'needless waits', { waits: [{ ...late, producer: undefined }] }],
  [
    'advice to the first consumer',
    'needless waits',
    { advised: [{ consumer: 'billing', topic: 'orders', by: 'its log' }] },
  ],
  ['a wait without an end', 'endless waits', { waits: [late, { ...late, endedBy: null }] }],
  ['a run whose only wait has ended by itself', 'not tried', { waits: [{ ...late, endedBy: 'first event' }] }],
  ['a run without a new topic', 'not tried', { steps: steps.filter(({ kind }) => kind !== 'topic begins') }],
  ['a run without a killed backfill', 'not tried', { faults: { ...sound.faults, 'backfill killed': 0 } }],
])('%s gives the finding "%s"', ([, finding, changes]) => {
  expect(findingsOf(changes)).toEqual([finding])
})

test('a seed always draws the same plan, which has every step', () => {
  for (let seed = 0; seed < 200; seed++) {
    const plan = drawPlan(createRandom(seed))
    expect(drawPlan(createRandom(seed))).toEqual(plan)
    expect(
      plan
        .slice(2)
        .map(({ kind }) => kind)
        .toSorted(),
    ).toEqual(kinds.toSorted())
  }
})

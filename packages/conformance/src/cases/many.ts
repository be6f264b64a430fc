import { setMaxListeners } from 'node:events'
import type { OutboxEvent, Publisher, RunResult } from '@inorder/core'
import type { CaseDefinition } from '../case.ts'
import { type CaseFixture, equal, idsOf, within } from '../case-fixture.ts'
import { largestChecked } from './prefix.ts'

const hasMany = (publisher: Publisher): boolean => publisher.many?.replaces === publisher.publish

/** Promises of a publisher that takes many batches in one call. */
export const manyCases: readonly CaseDefinition[] = [
  {
    // If a publisher fails this case, an answer is counted for another key.
    name: 'many answers each batch once, and each key arrives in order',
    needs: [],
    appliesTo: hasMany,
    async play(fixture) {
      const batches = batchesOf(fixture, 20)
      const call = callMany(fixture, batches)
      await call.answered(batches.keys())
      const delivered = await fixture.readLater(batches.flat())
      equal(
        call.acknowledged,
        batches.map(({ length }) => [length]),
        'Acknowledged events in the answers for each batch',
      )
      for (const batch of batches)
        equal(idsOf(delivered.filter(({ key }) => key === batch[0]?.key)), idsOf(batch), 'Delivered events of a key')
    },
  },
  {
    // If a publisher fails this case, one bad event costs other keys an attempt.
    name: 'many answers the other batches when one is refused',
    needs: ['poison'],
    appliesTo: hasMany,
    async play(fixture) {
      const bad = (await fixture.subject.poison?.(fixture.event({ key: 'refused' }))) ?? fixture.event()
      const batches = [[fixture.event({ key: 'before' })], [bad], [fixture.event({ key: 'after' })]]
      const call = callMany(fixture, batches)
      await call.answered(batches.keys())
      equal(
        call.acknowledged.map(([first]) => first),
        [1, 0, 1],
        'Acknowledged events of each batch',
      )
    },
  },
  {
    // If a publisher fails this case, one slow key delays all that began with it.
    name: 'many answers a batch while another hangs, and all soon after its signal aborts',
    needs: ['stall'],
    appliesTo: (publisher) => hasMany(publisher) && publisher.capabilities.maxEventBytes <= largestChecked,
    async play(fixture) {
      // Its answer needs no broker.
      const large = fixture.event({
        key: 'large',
        payload: Buffer.alloc(fixture.publisher.capabilities.maxEventBytes + 1),
      })
      await fixture.during('stall', async () => {
        const deadline = new AbortController()
        const call = callMany(fixture, [fixture.run(1), [large]], deadline.signal)
        await call.answered([1]).finally(() => deadline.abort(new Error('The deadline has come')))
        await call.answered([0])
        equal(
          call.acknowledged.map(([first]) => first),
          [0, 0],
          'Acknowledged events of each batch',
        )
      })
    },
  },
  {
    // If a publisher fails this case, the timeout of one key ends the calls of others.
    name: 'the signal of an answered call of many does not affect later calls',
    needs: [],
    appliesTo: hasMany,
    async play(fixture) {
      const deadline = new AbortController()
      await callMany(fixture, batchesOf(fixture, 2), deadline.signal).answered([0, 1])
      const during = fixture.publishAll(fixture.run(1, { key: 'key-0' }))
      deadline.abort(new Error('The deadline of a slow batch has come'))
      await during
      await fixture.publishAll(fixture.run(1, { key: 'key-1' }))
    },
  },
]

/** Of different lengths, so that an answer under another index shows. */
function batchesOf({ run, publisher }: CaseFixture, keys: number): OutboxEvent[][] {
  return Array.from({ length: keys }, (_, key) =>
    run(Math.min(1 + (key % 3), publisher.capabilities.maxRun), { key: `key-${String(key)}` }),
  )
}

interface ManyCall {
  /** For each batch, the number in each of its answers. */
  readonly acknowledged: readonly number[][]
  answered(indexes: Iterable<number>): Promise<unknown>
}

function callMany(
  { publisher, patienceMs }: CaseFixture,
  batches: readonly OutboxEvent[][],
  signal = AbortSignal.timeout(patienceMs),
): ManyCall {
  const acknowledged = batches.map((): number[] => [])
  const resolves: ((result: RunResult) => void)[] = []
  const answers = batches.map(() => new Promise<RunResult>((resolve) => resolves.push(resolve)))
  setMaxListeners(0, signal)
  publisher.many?.publish(batches, signal, (index, result) => {
    acknowledged[index]?.push(result.acknowledged)
    resolves[index]?.(result)
  })
  return {
    acknowledged,
    answered(indexes) {
      const wanted = new Set(indexes)
      const what = `answers for the batches ${[...wanted].join(', ')}`
      return within(Promise.all(answers.filter((_, index) => wanted.has(index))), patienceMs, what)
    },
  }
}

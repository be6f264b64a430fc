import type { Publisher, PublishMany, RunResult } from '@inorder/core'
import { type BrokenPublisher, replacing } from './broken-publisher.ts'

type Given = Parameters<PublishMany['publish']>

function withMany(many: (publisher: Publisher, ...given: Given) => Promise<unknown>): BrokenPublisher['wrap'] {
  return (publisher) => {
    const publish: Publisher['publish'] = (run, signal) => publisher.publish(run, signal)
    return replacing(publisher, {
      publish,
      many: { replaces: publish, publish: (...given) => void many(publisher, ...given) },
    })
  }
}

const eachAlone = (publisher: Publisher, ...[batches, signal, answer]: Given): Promise<unknown> =>
  Promise.all(batches.map(async (batch, index) => answer(index, await publisher.publish(batch, signal))))

/** Publishers that break a promise only when they get many batches. */
export const brokenMany: readonly BrokenPublisher[] = [
  {
    name: 'answers a batch of many twice',
    breaks: ['many answers each batch once, and each key arrives in order'],
    wrap: withMany((publisher, batches, signal, answer) =>
      eachAlone(publisher, batches, signal, (index, result) => {
        answer(index, result)
        answer(index, result)
      }),
    ),
  },
  {
    name: 'gives the failure of one batch of many to those behind it',
    breaks: ['many answers the other batches when one is refused'],
    wrap: withMany((publisher, batches, signal, answer) => {
      let refused: RunResult | undefined
      return eachAlone(publisher, batches, signal, (index, result) => {
        if (result.failure?.kind === 'rejected') refused = result
        answer(index, refused ?? result)
      })
    }),
  },
  {
    name: 'answers many batches only when it knows all results',
    breaks: ['many answers a batch while another hangs, and all soon after its signal aborts'],
    wrap: withMany(async (publisher, batches, signal, answer) => {
      const results = await Promise.all(batches.map((batch) => publisher.publish(batch, signal)))
      for (const [index, result] of results.entries()) answer(index, result)
    }),
  },
  {
    name: 'drops its connection when the signal of an answered call of many aborts',
    breaks: ['the signal of an answered call of many does not affect later calls'],
    wrap: withMany((publisher, batches, signal, answer) => {
      signal.addEventListener('abort', () => void publisher.close())
      return eachAlone(publisher, batches, signal, answer)
    }),
  },
]

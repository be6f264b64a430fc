import { dropDatabasesAfter } from '@inorder/harness'
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { wholeNumber } from '../../../core/test/support/whole-number.ts'
import { openBank } from './bank.ts'
import { type Mistake, type MistakeName, mistakeNames, mistakes } from './mistakes.ts'
import {
  type Command,
  needsTrust,
  resetForms,
  rightCommand,
  type Shape,
  shapes,
  tablesOf,
  type Topic,
} from './shapes.ts'

/** A user tries some backfills, each with one mistake, and then the right backfill. */
interface Story {
  readonly shape: Shape
  readonly tries: readonly MistakeName[]
  /** The topic whose query has the mistakes. */
  readonly topic: Topic
}

const stories: fc.Arbitrary<Story> = shapes.chain((shape) => {
  const fitting = mistakeNames.filter((name) => mistakes[name].fits(shape))
  const length = Math.ceil(fitting.length / 2)
  return fc.record({
    shape: fc.constant(shape),
    tries: fc.shuffledSubarray(fitting, { minLength: length, maxLength: length }),
    topic: fc.constantFrom(...shape.topics),
  })
})

/** Adds to `seen` each mistake that was refused for its own reason, and the form of a right reset that has worked. */
async function play({ shape, tries, topic }: Story, seen: Set<string>): Promise<void> {
  await using bank = await openBank(shape)
  const right = rightCommand(shape)
  let handled = shape.past === 'waits' ? [] : shape.reads

  async function expectRightTables(when: string): Promise<void> {
    const { found, right } = await bank.compare(handled)
    expect(found, when).toEqual(right)
  }

  /** Resolves with the reason of a refusal, or with undefined if the backfill has run. */
  async function refusalOf(name: string, command: Command): Promise<string | undefined> {
    const before = await bank.state()
    const refusal = await bank.backfill(command)
    if (refusal !== undefined) expect(await bank.state(), `after the refusal of ${name}`).toEqual(before)
    else handled = shape.reads.filter((each) => handled.includes(each) || command.topics.includes(each))
    await expectRightTables(`after the backfill with ${name}`)
    return refusal
  }

  async function expectLiveEvents(name: string): Promise<void> {
    await bank.trade()
    await expectRightTables(`after the live events behind the backfill with ${name}`)
  }

  if (shape.past === 'queried') {
    const earlier = rightCommand({ ...shape, topics: shape.reads, source: 'query', reset: 'truncate' })
    expect(await refusalOf('the earlier query', earlier)).toBeUndefined()
  }
  for (const name of tries) {
    const { make, around, reason }: Mistake = mistakes[name]
    const [before = '', after = ''] = around?.(tablesOf(shape)[0] as string) ?? []
    await bank.inLedger(before)
    const refusal = await refusalOf(name, { ...right, ...make(right, shape, topic) })
    await bank.inLedger(after)
    await expectLiveEvents(name)
    // A mistake can be harmless, such as a wrong reset of empty tables. The user then needs no further backfill.
    if (refusal === undefined) return
    if (reason.test(refusal)) seen.add(name)
  }
  const refusal = await refusalOf('no mistake', right)
  if (refusal !== undefined) {
    expect([needsTrust(shape), refusal], refusal).toEqual([true, expect.stringContaining('add --trust-reset')])
    expect(await refusalOf('a trusted reset', { ...right, trustReset: true })).toBeUndefined()
  }
  await bank.deliverAll(shape.topics)
  await expectLiveEvents('no mistake')
  seen.add(shape.reset)
}

interface Budget {
  readonly stories: number
  readonly seed: number
  /** With `once`, a story leaves out the mistakes that an earlier story has seen refused, which saves two thirds of the backfills. */
  readonly mistakes: 'once' | 'always'
}

/**
 * Tests this rule: a backfill with at most one mistake ends with right tables, or is refused and has changed nothing. Without a mistake it
 * is refused only for a reset that needs `--trust-reset`. `INORDER_BACKFILL_STORIES` and `INORDER_BACKFILL_SEED` replace the number of stories and the seed.
 */
export function mistakesProperty(usual: Budget): void {
  const numRuns = wholeNumber('INORDER_BACKFILL_STORIES', usual.stories)
  const seed = wholeNumber('INORDER_BACKFILL_SEED', usual.seed)

  it('a backfill with at most one mistake ends with right tables, or is refused and has changed nothing', {
    timeout: 120_000 + 30_000 * numRuns,
  }, async () => {
    const seen = new Set<string>()
    const property = fc.property(stories, (story) => {
      const tries = story.tries.filter((name) => usual.mistakes === 'always' || !seen.has(name))
      return dropDatabasesAfter(() => play({ ...story, tries }, seen))
    })
    // A story takes over a second, and its failure names the backfill, so shrinking would cost minutes and tell little.
    await fc.assert(property, { seed, numRuns, endOnFailure: true })
    const unseen = [...mistakeNames, ...resetForms].filter((name) => !seen.has(name))
    expect(unseen, 'No story had these mistakes or resets, so choose more stories or another seed').toEqual([])
  })
}

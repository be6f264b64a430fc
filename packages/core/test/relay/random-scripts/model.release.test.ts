import { randomInt } from 'node:crypto'
import { describe, expect, it } from 'vitest'
import { type Counted, situations } from './model.ts'
import { operatorMethods } from './operator-actions.ts'
import { playSeeds } from './play-seeds.ts'
import { limitNames } from './setup.ts'

// README.md explains both variables.
const minutes = Number(process.env['INORDER_SCRIPTS_MINUTES'] ?? 0)
const givenSeed = process.env['INORDER_SCRIPTS_SEED']
if (!(minutes >= 0) || !/^\d+$/.test(givenSeed ?? '0'))
  throw new Error('INORDER_SCRIPTS_MINUTES must be a number, and INORDER_SCRIPTS_SEED a whole number.')

const usualSeeds = 26
/** In this script, a failover loses commits while the outbox of a `relayMany` is idle. None of the usual seeds does that. */
const idleFailoverSeed = 493_945_380
/** In this script, a relay often begins to stop while it claims slots. */
const stopDuringClaimSeed = 836_351_501
const required: readonly Counted[] = [...limitNames, ...operatorMethods, ...situations]

function* seeds(): Generator<number> {
  const end = performance.now() + minutes * 60_000
  if (givenSeed !== undefined) {
    do yield Number(givenSeed)
    while (performance.now() < end)
    return
  }
  for (let seed = 1; seed <= usualSeeds; seed++) yield seed
  yield* [idleFailoverSeed, stopDuringClaimSeed]
  for (let seed = randomInt(1000, 1e9); performance.now() < end; seed++) yield seed
}

describe('relays with small limits', () => {
  it('keep their promises in any order of steps', { timeout: (minutes + 15) * 60_000 }, async () => {
    const counts = await playSeeds(seeds())
    const missing = required.filter((what) => !counts.has(what))
    if (givenSeed === undefined) expect(missing, 'limits and steps that no script reached').toEqual([])
  })
})

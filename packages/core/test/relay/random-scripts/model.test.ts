import { randomInt } from 'node:crypto'
import { describe, expect, it } from 'vitest'
import { startDatabase } from './database.ts'
import { type Counted, createModel, situations } from './model.ts'
import { operatorMethods } from './operator-actions.ts'
import { play } from './play.ts'
import { limitNames } from './setup.ts'

// README.md explains both variables.
const minutes = Number(process.env['INORDER_SCRIPTS_MINUTES'] ?? 0)
const givenSeed = process.env['INORDER_SCRIPTS_SEED']
if (!(minutes >= 0) || !/^\d+$/.test(givenSeed ?? '0'))
  throw new Error('INORDER_SCRIPTS_MINUTES must be a number, and INORDER_SCRIPTS_SEED a whole number.')

const usualSeeds = 26
/** In this script, a failover loses commits while the outbox of a `relayMany` is idle. None of the usual seeds does that. */
const idleFailoverSeed = 493_945_380
const required: readonly Counted[] = [...limitNames, ...operatorMethods, ...situations]

function* seeds(): Generator<number> {
  const end = performance.now() + minutes * 60_000
  if (givenSeed !== undefined) {
    do yield Number(givenSeed)
    while (performance.now() < end)
    return
  }
  for (let seed = 1; seed <= usualSeeds; seed++) yield seed
  yield idleFailoverSeed
  for (let seed = randomInt(1000, 1e9); performance.now() < end; seed++) yield seed
}

describe('relays with small limits', () => {
  it('keep their promises in any order of steps', { timeout: (minutes + 15) * 60_000 }, async () => {
    await using database = await startDatabase()
    const counts = new Map<Counted, number>()
    const began = performance.now()
    let scripts = 0
    for (const seed of seeds()) {
      const model = createModel(counts)
      await play(seed, database, model).catch((cause: unknown) => {
        console.log(model.story.join('\n'))
        expect.fail(`INORDER_SCRIPTS_SEED=${seed}: ${String(cause)}`)
      })
      scripts += 1
      if (minutes > 0 && scripts % 10 === 0)
        console.log(
          `${Math.round((performance.now() - began) / 1000)} s: ${scripts} scripts, the last with seed ${seed}`,
        )
    }
    console.log(`${scripts} scripts: ${[...counts].map(([what, count]) => `${what} ${count}`).join(', ')}`)
    const missing = required.filter((what) => !counts.has(what))
    if (givenSeed === undefined) expect(missing, 'limits and steps that no script reached').toEqual([])
  })
})

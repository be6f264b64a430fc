import { expect } from 'vitest'
import { startDatabase } from './database.ts'
import { type Counted, createModel } from './model.ts'
import { play } from './play.ts'

/** Plays the script of each seed, and returns how often the scripts reached each limit, operator action and situation. */
export async function playSeeds(seeds: Iterable<number>): Promise<Map<Counted, number>> {
  await using database = await startDatabase()
  const counts = new Map<Counted, number>()
  const began = performance.now()
  let scripts = 0
  for (const seed of seeds) {
    const model = createModel(counts)
    await play(seed, database, model).catch((cause: unknown) => {
      console.log(model.story.join('\n'))
      expect.fail(`INORDER_SCRIPTS_SEED=${seed} npm run test:release -- model.release: ${String(cause)}`)
    })
    scripts += 1
    if (scripts % 10 === 0)
      console.log(`${Math.round((performance.now() - began) / 1000)} s: ${scripts} scripts, the last with seed ${seed}`)
  }
  console.log(`${scripts} scripts: ${[...counts].map(([what, count]) => `${what} ${count}`).join(', ')}`)
  return counts
}

import * as fc from 'fast-check'
import { it } from 'vitest'
import { wholeNumber } from '../../support/whole-number.ts'
import { exclusionsOf, sendsLate } from './exclusions.ts'
import { libraries } from './libraries.ts'
import { Application, hook } from './play.ts'
import { knownPrograms, programs } from './programs.ts'
import { breachesIn } from './rule.ts'

/**
 * Tests this rule with every library: a call of `enqueue` has the fate that the application's own insert would have at the same place,
 * or the transaction fails as a whole. `INORDER_FATE_PROGRAMS` and `INORDER_FATE_SEED` replace the number of programs and the seed.
 */
export function fateProperty(usual: { readonly programs: number; readonly seed: number }): void {
  const count = wholeNumber('INORDER_FATE_PROGRAMS', usual.programs)
  const seed = wholeNumber('INORDER_FATE_SEED', usual.seed)

  it.for(libraries)(
    "%s: a call of enqueue has the fate of the application's own insert, or the transaction fails as a whole",
    { timeout: 120_000 + 1000 * count },
    async ([name, load]) => {
      const { open, savepoints, withHook } = await load()
      await using plain = await Application.open(open, savepoints)
      await using hooked = withHook && (await Application.open(withHook(hook), savepoints))
      const abilities = { hasHooks: withHook !== undefined, hasSavepoints: savepoints !== undefined }
      const examples = knownPrograms(abilities)
      const property = fc.property(programs(abilities), async (program) => {
        const played = await ((program.hasHook && hooked) || plain).play(program, { sendsLate: sendsLate(name) })
        const breaches = breachesIn(played, exclusionsOf(name))
        if (breaches.length > 0) throw new Error(`${breaches.join('\n')}\n${JSON.stringify(played)}`)
      })
      await fc.assert(property, {
        seed,
        numRuns: examples.length + count,
        examples: examples.map((each) => [each]),
      })
    },
  )
}

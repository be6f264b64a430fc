import { consuming } from './catalogue/consuming.ts'
import { failures } from './catalogue/failures.ts'
import { limitsAndChanges } from './catalogue/limits-and-changes.ts'
import { operating } from './catalogue/operating.ts'
import { reading } from './catalogue/reading.ts'
import { settling } from './catalogue/settling.ts'
import { slots } from './catalogue/slots.ts'
import { slowness } from './catalogue/slowness.ts'
import { writing } from './catalogue/writing.ts'
import type { Mutant } from './mutant.ts'

/** Every mutant, in the order in which an event reaches the lines. */
export const catalogue: readonly Mutant[] = [
  ...writing,
  ...reading,
  ...slots,
  ...failures,
  ...settling,
  ...operating,
  ...limitsAndChanges,
  ...consuming,
  ...slowness,
]

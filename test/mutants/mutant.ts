/** What the project promises: P1 to P9 as tested-guarantees.md numbers them, and what follows for copies, consumers and operators. */
export const promises = {
  P1: 'an event exists if and only if its transaction committed',
  P2: 'nothing that was committed is dropped silently',
  P3: 'first deliveries of a key are in order',
  P4: 'a key or destination that fails or is slow delays no other',
  P5: 'an outage of the broker costs no attempts',
  P6: 'finding work costs what was found',
  P7: 'payloads arrive byte for byte',
  P8: 'enqueuing blocks no other writer',
  P9: 'each event takes effect once, in the order of its key',
  copies: 'nothing is delivered again without a reason',
  inbox: 'a copy has no effect on its consumer',
  operator: 'an operator changes what was named, once, and nothing else',
} as const

/** One line of the engine turned into a wrong one, and the test that has to notice. It has no path, so files can move. */
export interface Mutant {
  readonly name: string
  readonly promise: keyof typeof promises
  /** The effect of the mutant. */
  readonly breaks: string
  /** This text must occur exactly once in all sources of core. */
  readonly text: string
  readonly becomes: string
  /** The title of one of core's tests, as its source spells it. */
  readonly test: string
  /** The name of the test's file, without a folder. It is needed only if several files have that title. */
  readonly testFile?: string
  /** The title of a control that passes with this mutant, if the usual control cannot. */
  readonly control?: string
}

/** A test, by its file and by its title in the source. */
export interface NamedTest {
  readonly file: string
  readonly title: string
}

/** A mutant with the files in which its text and its tests were found. */
export interface LocatedMutant extends Omit<Mutant, 'test' | 'control'> {
  readonly file: string
  readonly test: NamedTest
  /** A test without a server needs no control, because it ends with the error that it throws. */
  readonly control: NamedTest | undefined
}

/**
 * Passes with every valid mutant: a batch, a failed attempt, a retry and an acknowledgement. A statement that the
 * server refuses would make any test of the relay fail, and prove nothing.
 */
export const usualControl = 'continues with the first unacknowledged event when a batch stops in the middle'

/** The text of the file with the mutant. */
export function mutate({ text, becomes }: Pick<Mutant, 'text' | 'becomes'>, content: string): string {
  const from = content.indexOf(text)
  return content.slice(0, from) + becomes + content.slice(from + text.length)
}

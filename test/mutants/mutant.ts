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

/** A test, by its file and by its title in the source. */
export interface NamedTest {
  readonly file: string
  readonly title: string
}

/** One line of the engine turned into a wrong one, and the test that has to notice. */
export interface Mutant {
  readonly name: string
  readonly promise: keyof typeof promises
  /** The effect of the mutant. */
  readonly breaks: string
  readonly file: string
  /** Must be in the file exactly once. */
  readonly text: string
  readonly becomes: string
  readonly test: NamedTest
  /** A control that passes with this mutant, if the usual one cannot. */
  readonly control?: NamedTest
}

/** Names a file of the engine. */
export const core = (path: string): string => `packages/core/src/${path}`

/** Names a test of the engine. */
export const at = (file: string, title: string): NamedTest => ({ file: `packages/core/test/${file}`, title })

/**
 * Passes with every valid mutant: a batch, a failed attempt, a retry and an acknowledgement. A statement that the
 * server refuses would make any test of the relay fail, and prove nothing.
 */
export const usualControl = at(
  'relay/order-and-failures.test.ts',
  'continues with the first unacknowledged event when a batch stops in the middle',
)

/**
 * The control for the test that has to fail; none for a test without a server, which ends with the error that it
 * throws.
 */
export function controlOf({ test, control }: Mutant): NamedTest | undefined {
  return test.file.endsWith('.unit.test.ts') ? undefined : (control ?? usualControl)
}

/** Why the mutant cannot be applied; undefined when its text is in the file exactly once. */
export function misplaced({ file, text, becomes }: Mutant, content: string): string | undefined {
  const times = content.split(text).length - 1
  if (times !== 1) return `its text stands ${times} times in ${file}`
  return text === becomes ? 'it changes nothing' : undefined
}

/** The text of the file with the mutant. */
export function mutate({ text, becomes }: Mutant, content: string): string {
  const from = content.indexOf(text)
  return content.slice(0, from) + becomes + content.slice(from + text.length)
}

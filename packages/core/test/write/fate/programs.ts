import * as fc from 'fast-check'

/** A call of `enqueue`. The application issues a plain insert just before the call, and another just after it. */
export interface Call {
  readonly kind: 'call'
  /** A large call needs several statements, and an invalid call is refused before any statement. */
  readonly event: 'plain' | 'typed' | 'asynchronous schema' | 'large' | 'invalid'
  /** `later` means at the end of the transaction's function, after all its savepoints. */
  readonly awaited: 'at once' | 'later' | 'never'
  /** The application's hook, if there is one, delays this call and its two inserts for a round trip on another connection. */
  readonly isDelayed: boolean
}

/** Such a call cannot send all its statements immediately. */
export const isSlow = ({ event }: Call): boolean => event === 'large' || event === 'asynchronous schema'

/** A statement of the application, which it awaits. */
interface Statement {
  readonly kind: 'statement'
  readonly outcome: 'succeeds' | 'throws' | 'fails unnoticed'
}

/** A transaction, or a savepoint whose error the application catches. */
export interface Block {
  readonly kind: 'block'
  readonly openedBy: 'library' | 'outbox'
  readonly steps: readonly (Call | Statement | Block)[]
  readonly end: 'returns' | 'throws'
}

/** One request of an application. */
export interface Program {
  readonly hasHook: boolean
  readonly serializeWrites: boolean
  readonly transaction: Block
}

export interface Abilities {
  readonly hasHooks: boolean
  readonly hasSavepoints: boolean
}

/** Draws a name in proportion to its weight. A failing program shrinks towards the first name. */
function weighted<Name extends string>(weights: Readonly<Record<Name, number>>): fc.Arbitrary<Name> {
  const names = Object.entries<number>(weights).flatMap(([name, weight]) => Array.from({ length: weight }, () => name))
  return fc.noBias(fc.constantFrom(...(names as Name[])))
}

const sometimes = weighted({ no: 3, yes: 1 }).map((answer) => answer === 'yes')

export function programs({ hasHooks, hasSavepoints }: Abilities): fc.Arbitrary<Program> {
  const call: fc.Arbitrary<Call> = fc.record({
    kind: fc.constant('call'),
    // Large calls are rare, because one of them takes as long as a dozen programs.
    event: weighted({ plain: 30, typed: 12, 'asynchronous schema': 4, invalid: 2, large: 1 }),
    awaited: weighted({ 'at once': 1, later: 1, never: 1 }),
    isDelayed: hasHooks ? sometimes : fc.constant(false),
  })
  const statement: fc.Arbitrary<Statement> = fc.record({
    kind: fc.constant('statement'),
    outcome: weighted({ succeeds: 6, throws: 1, 'fails unnoticed': 1 }),
  })
  const block = (step: fc.Arbitrary<Block['steps'][number]>, maxLength: number, throws: number): fc.Arbitrary<Block> =>
    fc.record({
      kind: fc.constant('block'),
      openedBy: weighted({ library: 3, outbox: 1 }),
      steps: fc.array(step, { maxLength, size: 'max' }),
      end: weighted({ returns: 4 - throws, throws }),
    })
  const simple = fc.oneof({ arbitrary: call, weight: 4 }, statement)
  const step = hasSavepoints ? fc.oneof({ arbitrary: simple, weight: 4 }, block(simple, 2, 2)) : simple
  return fc.record({
    hasHook: hasHooks ? fc.boolean() : fc.constant(false),
    serializeWrites: sometimes,
    transaction: block(step, 5, 1),
  })
}

const call = (event: Call['event'], awaited: Call['awaited']): Call => ({
  kind: 'call',
  event,
  awaited,
  isDelayed: false,
})
const request = (steps: Block['steps'], end: Block['end'] = 'returns'): Block => ({
  kind: 'block',
  openedBy: 'library',
  steps,
  end,
})

/** Releases have failed on programs of these shapes, so every run plays them before the drawn programs. */
export function knownPrograms({ hasHooks, hasSavepoints }: Abilities): Program[] {
  const later = call('plain', 'later')
  const delayed = { ...call('plain', 'never'), isDelayed: hasHooks }
  const failingSavepoint = hasSavepoints ? [request([{ kind: 'statement', outcome: 'succeeds' }], 'throws')] : []
  const savepoint = hasSavepoints ? [request([call('plain', 'at once')])] : []
  const transactions = [
    { ...request([later, later, ...savepoint]), openedBy: 'outbox' as const },
    request([later, later, later, later, later, ...failingSavepoint]),
    request([call('large', 'never')]),
    request([call('large', 'later'), later, ...failingSavepoint]),
    request([delayed], 'throws'),
    request([delayed, call('plain', 'never')]),
  ]
  const overtaking = request([{ ...later, isDelayed: hasHooks }, call('plain', 'at once')])
  return [
    ...transactions.map((transaction) => ({ hasHook: hasHooks, serializeWrites: false, transaction })),
    { hasHook: hasHooks, serializeWrites: true, transaction: overtaking },
  ]
}

import { describe, expect, it } from 'vitest'
import type { FailureKind } from '../../../src/contract/publisher.ts'
import { readOutcome } from '../../../src/relay/publish/outcome.ts'

const failure = (kind: string): { kind: FailureKind; cause: string } => ({ kind: kind as FailureKind, cause: 'x' })

describe('an answer within the contract is accepted unchanged:', () => {
  it('the whole batch', () => {
    expect(readOutcome({ acknowledged: 3 }, 3)).toEqual({ acknowledged: 3 })
    expect(readOutcome({ acknowledged: 3, receipts: [] }, 3)).toEqual({ acknowledged: 3 })
  })

  it.each(['rejected', 'permanent', 'transient', 'unavailable', 'unknown'])(
    'a prefix and a failure that is %s',
    (kind) => {
      for (const acknowledged of [0, 2])
        expect(readOutcome({ acknowledged, failure: failure(kind) }, 3)).toEqual({
          acknowledged,
          failure: failure(kind),
        })
    },
  )
})

describe('an unknown outcome', () => {
  it('keeps the mark that its cause is temporary', () => {
    const passing = { ...failure('unknown'), passing: true }
    expect(readOutcome({ acknowledged: 0, failure: passing }, 1).failure).toEqual(passing)
  })
})

describe('an answer outside the contract is unknown for the whole batch, and a fault of the adapter:', () => {
  it.each<[string, unknown]>([
    ['nothing', undefined],
    ['null', null],
    ['text', 'ok'],
    ['no count', {}],
    ['a count that is text', { acknowledged: '3' }],
    ['a count that is NaN', { acknowledged: Number.NaN }],
    ['a negative count', { acknowledged: -1, failure: failure('rejected') }],
    ['half an event', { acknowledged: 1.5, failure: failure('rejected') }],
    ['too large a count', { acknowledged: 4 }],
    ['without end', { acknowledged: Infinity }],
    ['a full count and a failure', { acknowledged: 3, failure: failure('rejected') }],
    ['too small a count without a failure', { acknowledged: 2 }],
    ['an unknown kind of failure', { acknowledged: 2, failure: failure('lost') }],
    ['a kind named like an inherited member', { acknowledged: 2, failure: failure('constructor') }],
    ['a failure that is text', { acknowledged: 2, failure: 'rejected' }],
  ])('%s', (_, answer) => {
    const outcome = readOutcome(answer, 3)
    expect(outcome).toMatchObject({ acknowledged: 0, failure: { kind: 'unknown', cause: expect.any(Error) as Error } })
    expect(outcome.fault).toMatch(/^the publisher /)
  })
})

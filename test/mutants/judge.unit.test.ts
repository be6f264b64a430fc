import { describe, expect, it } from 'vitest'
import { faultsOf, judge } from './judge.ts'
import { changedSince, locate } from './locate.ts'
import { type Mutant, mutate, usualControl } from './mutant.ts'
import { patternOf, type RanTest, type TestRun } from './run-tests.ts'

const entry: Mutant = {
  name: 'wrong-sign',
  promise: 'P3',
  breaks: 'Everything comes out the other way round.',
  text: 'a < b',
  becomes: 'a > b',
  test: 'keeps order',
}
const [source, testFile] = ['packages/core/src/order.ts', 'packages/core/test/order.test.ts']
const controlTest = { file: 'packages/core/test/control.test.ts', title: usualControl }
const filesWith = (changes: Record<string, string> = {}): Map<string, string> =>
  new Map(
    Object.entries({
      [source]: 'return a < b',
      [testFile]: "it('keeps order')",
      [controlTest.file]: usualControl,
      'test/mutants/catalogue.ts': "name: 'wrong-sign'",
      ...changes,
    }),
  )
const mutant = locate(entry, filesWith())
const assertion = "AssertionError: expected [ 'b', 'a' ] to deeply equal [ 'a', 'b' ]\n    at order.test.ts:1"

function ran(file: string, name: string, ...errors: string[]): RanTest {
  return { file, name, passed: errors.length === 0, errors }
}
const control = ran(controlTest.file, `order ${usualControl}`)
const run = (...tests: RanTest[]): TestRun => ({ tests, problem: undefined })
const own = (...errors: string[]): RanTest => ran(mutant.test.file, 'a lane keeps order', ...errors)

describe('a mutant is killed', () => {
  it.each([
    ['an expectation', assertion, 'a lane keeps order'],
    ['a promise that resolves', 'Error: promise resolved "[ 1 ]" instead of rejecting', 'a lane keeps order'],
    ['a poll', 'Error: expected +0 to be 1 // Object.is equality', 'a lane keeps order'],
    ['its timeout', 'TestTimeoutError: Test timed out in 30000ms.\n    at task', 'a lane keeps order (timed out)'],
  ])('when its test fails by %s and the control passes', (_, error, by) => {
    expect(judge(mutant, run(own(error), control))).toEqual({ fate: 'killed', by })
  })

  it('without a control when no server is needed', () => {
    const files = filesWith({ 'packages/core/test/order.unit.test.ts': 'keeps order' })
    const unit = locate({ ...entry, testFile: 'order.unit.test.ts' }, files)
    expect(judge(unit, run(ran(unit.test.file, 'keeps order', assertion))).fate).toBe('killed')
  })
})

describe('a mutant is not killed', () => {
  it('when its test passes', () => {
    expect(judge(mutant, run(own(), control)).fate).toBe('survived')
  })

  it.each([
    ['by a statement that cannot be parsed', run(own('error: syntax error at or near ")"\n    at pg'), control)],
    ['by an undefined name', run(own('ReferenceError: lane is not defined'), control)],
    ['by a control that fails too', run(own(assertion), { ...control, passed: false, errors: [assertion] })],
    ['by a control that did not run', run(own(assertion))],
    ['by another test of its file', run(ran(mutant.test.file, 'a lane keeps quiet', assertion), control)],
    ['by a file that does not load', { tests: [], problem: 'SyntaxError: Unexpected token' }],
  ])('%s', (_, result) => {
    expect(judge(mutant, result).fate).toBe('broken')
  })
})

describe('the engine without mutants', () => {
  const tests = [mutant.test, controlTest]

  it('passes when every named test did', () => {
    expect(faultsOf(tests, run(own(), control))).toEqual([])
  })

  it('fails when a test failed, did not run or did not load', () => {
    expect(faultsOf(tests, run(own(assertion), control))).toHaveLength(1)
    expect(faultsOf(tests, run(control))).toEqual([`${testFile}: keeps order: did not run`])
    expect(faultsOf(tests, { ...run(own(), control), problem: 'gone' })).toEqual(['gone'])
  })
})

it.each<[string, Record<string, string>, number]>([
  ['only moved', { [source]: '', 'packages/core/src/old.ts': "import {\n  a,\n} from './a.ts'\n\nreturn a < b" }, 0],
  ['has another source', { [source]: 'return a < b + 1' }, 1],
  ['has another test', { [testFile]: "it('keeps order', more)" }, 1],
  ['is new', { 'test/mutants/catalogue.ts': '' }, 1],
])('a mutant runs only after a change since the release: it %s', (_, released, runs) => {
  expect(changedSince(filesWith(released), filesWith(), [mutant])).toHaveLength(runs)
})

describe('the text of a mutant', () => {
  it.each<[string, Record<string, string>]>([
    ['it is missing', { [source]: 'return a <= b' }],
    ['a file has it twice', { [source]: 'return a < b || a < b' }],
    ['two files have it', { 'packages/core/src/other.ts': 'a < b' }],
    ['its test is missing', { [testFile]: '' }],
    ['two files have its test', { 'packages/core/test/other.test.ts': 'keeps order' }],
  ])('is refused if %s', (_, changes) => {
    expect(() => locate(entry, filesWith(changes))).toThrow(/^wrong-sign: .* must occur once/)
  })

  it('is replaced literally, whatever it contains', () => {
    expect(mutate({ ...mutant, becomes: "$& $1 $'" }, 'return a < b')).toBe("return $& $1 $'")
  })
})

it('a title matches itself, with any value in place of a placeholder', () => {
  const pattern = new RegExp(patternOf('is refused (%s), with [both] $1'))
  expect(pattern.test('an event is refused (no key), with [both] $1')).toBe(true)
  expect(pattern.test('an event is refused no key, with b $1')).toBe(false)
})

import { describe, expect, it } from 'vitest'
import { guardedStatement, readRecord } from '../../../src/postgres/clients/guarded-statement.sql.ts'

describe('a composite value', () => {
  it.each([
    ['()', [null]],
    ['(1)', ['1']],
    ['(1,,t)', ['1', null, 't']],
    ['(,)', [null, null]],
    ['("",a)', ['', 'a']],
    ['("a b","{1,2}","(x)")', ['a b', '{1,2}', '(x)']],
    [String.raw`("say ""hi""","back\\slash",end)`, ['say "hi"', 'back\\slash', 'end']],
    ['("line\nbreak,")', ['line\nbreak,']],
  ])('%s is parsed into its columns', (text, columns) => {
    expect(readRecord(text)).toEqual(columns)
  })

  it('without an end is refused', () => {
    for (const text of ['', '(', '(1', '("a)']) expect(() => readRecord(text)).toThrow('no record')
  })
})

describe('a guarded statement', () => {
  it('keeps its values, and returns rows even where the statement returns none', () => {
    const values = [[1]]
    const inner = (text: string): string => guardedStatement({ text, values }).text.split('\n')[0] ?? ''
    expect(guardedStatement({ text: 'select 1', values }).values).toBe(values)
    expect(inner('select 1')).toBe('with returned as (select 1)')
    expect(inner('delete from t')).toBe('with returned as (delete from t returning 1)')
    expect(inner('delete from t returning id')).toBe('with returned as (delete from t returning id)')
  })
})

import { describe, expect, it } from 'vitest'
import { asParameter } from '../../../src/postgres/clients/array-literal.ts'

describe('a query parameter', () => {
  it('that is not an array stays unchanged', () => {
    const bytes = Uint8Array.of(1)
    for (const value of ['{a}', 1, true, null, bytes]) expect(asParameter(value)).toBe(value)
  })

  it.each([
    [[], '{}'],
    [['a', 'b', '', ' ', null, undefined, 'NULL', 'null'], '{a,b,""," ",NULL,NULL,"NULL","null"}'],
    [['12', 'ab-0'], '{12,ab-0}'],
    [['"', '\\', '{,}', "'"], String.raw`{"\"","\\","{,}","'"}`],
    [[1, 1.5, -1n, true], '{1,1.5,-1,true}'],
    [[Uint8Array.of(0, 255), new Uint8Array()], String.raw`{"\\x00ff","\\x"}`],
    [[Buffer.from('abcd').subarray(1, 3)], String.raw`{"\\x6263"}`],
  ])('that is an array becomes its text form', (value, text) => {
    expect(asParameter(value)).toBe(text)
  })
})

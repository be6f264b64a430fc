import { expect, it } from 'vitest'
import { indented } from '../src/indented.ts'

it.each(['1234567890123456789', '0.10000000000000000001', '19.90', '1e400', '-0'])(
  'an indented payload keeps the digits of %s',
  (number) => {
    expect(indented(`{"a": [${number}]}`)).toBe(`{\n  "a": [\n    ${number}\n  ]\n}`)
    expect(indented(number)).toBe(number)
  },
)

it('a payload without such numbers is indented as by JSON.stringify', () => {
  const value = { n1: 'n1', s: ['s', '', '"n7"', 'a\\', 'ü 12'], empty: {}, others: [true, false, null, -1.5] }
  expect(indented(JSON.stringify(value))).toBe(JSON.stringify(value, undefined, 2))
})

it.each(['{"id": 12', '{1: 2}', '[007]', 'order 7'])('the text %s, which is not JSON, stays as it is', (text) => {
  expect(indented(text)).toBe(text)
})

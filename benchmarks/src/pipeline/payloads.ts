import { createRandom, type Random } from '@inorder/harness'
import type { Step, Turn } from './orders.ts'
import { bytesOf, type Size, smallSize } from './sizes.ts'

/** A body is everything in a payload except its key and its step. */
interface Body {
  readonly lines?: readonly object[]
  readonly pad: string
}

const words = 'black blue cable case cotton desk green lamp large leather mug shelf shirt small steel wooden'.split(' ')

/** Field names repeat and ids do not, so PostgreSQL can compress these lines about as much as it compresses a real order. */
function lineOf(random: Random): object {
  const hex = (): string => (2 ** 32 + random.below(2 ** 32)).toString(16).slice(1)
  return {
    id: [hex(), hex(), hex()].join('-'),
    sku: `SKU-${random.below(1_000_000)}`,
    name: [random.pick(words), random.pick(words), random.pick(words)].join(' '),
    quantity: 1 + random.below(5),
    price: { cents: 100 + random.below(20_000), currency: 'EUR' },
  }
}

export function orderOf(bytes: number, random: Random): Body {
  const lines: object[] = []
  // The key, the step and the names of the outer fields need about 40 bytes.
  let left = bytes - 40
  // No line is longer than 150 bytes, so some padding always remains, which `payloadSql` may shorten.
  while (left > 160) {
    lines.push(lineOf(random))
    left -= JSON.stringify(lines.at(-1)).length + 1
  }
  return { lines, pad: 'x'.repeat(left) }
}

function ordersOf(size: Size): Body[] {
  const random = createRandom(1)
  return Array.from({ length: 32 }, () => orderOf(bytesOf[size], random))
}

/** The events take turns with a few bodies that are built when the process starts, so that no measurement pays for building them. */
const bodies: Readonly<Record<Size, readonly Body[]>> = {
  '200 B': [{ pad: 'x'.repeat(170) }],
  '5 KB': ordersOf('5 KB'),
  '20 KB': ordersOf('20 KB'),
}

type Shape = Pick<Turn, 'keys' | 'size'>

export function payloadOf(number: number, { keys, size = smallSize }: Shape): Step {
  return { key: number % keys, step: Math.floor(number / keys), ...bodies[size][number % bodies[size].length] }
}

export function payloadsOf(first: number, load: Shape & Pick<Turn, 'events'>): Step[] {
  return Array.from({ length: load.events }, (_, index) => payloadOf(first + index, load))
}

/** Returns SQL for the payload of row `n` of a series, counted from 1. The padding gives every payload its exact size. */
export function payloadSql({ keys, size = smallSize }: Shape): string {
  const start = `format('{"key":%s,"step":%s,', mod(n - 1, ${keys}), (n - 1) / ${keys})`
  const unclosed = bodies[size].map((body) => `'${JSON.stringify(body).slice(1, -2)}'`)
  const body = `(array[${unclosed.join()}])[1 + mod(n - 1, ${unclosed.length})]`
  return `rpad(${start} || ${body}, ${bytesOf[size] - 2}, 'x') || '"}'`
}

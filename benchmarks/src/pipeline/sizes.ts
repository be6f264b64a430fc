import { wanted } from '../benchmark.ts'

/** The small payload only names an order, while the larger payloads contain a whole order with its lines. */
export const sizes = ['200 B', '5 KB', '20 KB'] as const
export type Size = (typeof sizes)[number]
export const smallSize = '200 B'

export const bytesOf: Readonly<Record<Size, number>> = { '200 B': 200, '5 KB': 5000, '20 KB': 20_000 }

/** `--only` may name the size last or first, so that "relay redis" selects one broker, and "5 KB relay" selects one size. */
export function namesAtSize(part: string, size: Size): string[] {
  return [`${part} ${size}`, `${size} ${part}`]
}

export function wantedAtSize(only: readonly string[] | undefined, part: string, size: Size): boolean {
  return namesAtSize(part, size).some((name) => wanted(only, name))
}

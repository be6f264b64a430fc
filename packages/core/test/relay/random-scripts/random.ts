import { createHash } from 'node:crypto'

/** Choices that a seed repeats. */
export interface Random {
  /** From 0 to below 1. */
  readonly next: () => number
  /** Both ends are included. */
  readonly int: (min: number, max: number) => number
  readonly pick: <const T>(choices: readonly T[]) => T
  readonly oneIn: (count: number) => boolean
}

/** Each use has its own sequence, so that the timing of one does not change the choices of another. */
export function createRandom(seed: number, use: string): Random {
  let drawn = 0
  const next = (): number => createHash('sha256').update(`${seed} ${use} ${drawn++}`).digest().readUInt32BE() / 2 ** 32
  const int = (min: number, max: number): number => min + Math.floor(next() * (max - min + 1))
  return {
    next,
    int,
    pick: <T>(choices: readonly T[]) => choices[int(0, choices.length - 1)] as T,
    oneIn: (count) => int(1, count) === 1,
  }
}

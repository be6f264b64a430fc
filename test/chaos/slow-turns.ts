/** Tells a process how long each turn of its event loop takes from now on. 0 makes it quick again. */
export interface SlowTurnsOrder {
  readonly kind: 'slow-turns'
  readonly ms: number
}

export interface SlowTurns {
  readonly blockedMs: number
  follow(order: SlowTurnsOrder): void
}

/** Blocks the event loop of this process once in each turn, like an application that computes. It uses no CPU, so other processes stay quick. */
export function createSlowTurns(): SlowTurns {
  const neverChanged = new Int32Array(new SharedArrayBuffer(4))
  let next: NodeJS.Immediate | undefined
  let blockedMs = 0

  function block(ms: number): void {
    Atomics.wait(neverChanged, 0, 0, ms)
    blockedMs += ms
    next = setImmediate(block, ms)
  }

  return {
    get blockedMs() {
      return blockedMs
    },
    follow({ ms }) {
      clearImmediate(next)
      next = ms > 0 ? setImmediate(block, ms) : undefined
    },
  }
}

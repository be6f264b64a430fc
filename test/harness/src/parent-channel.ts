/** The orders from the parent process, given at the start. */
export function readOrders(): unknown {
  return JSON.parse(process.argv[2] ?? 'null')
}

/** Resolves when the message is sent. Messages arrive in order. */
export function tellParent(message: unknown): Promise<void> {
  return new Promise((resolve) => {
    // `disconnect` ends this process when its parent has ended, so an error here needs no answer.
    process.send?.(message, undefined, {}, () => {
      resolve()
    })
  })
}

/** Ends with the parent, however that ends, and leaves Ctrl-C, which reaches the whole group, to it. */
export function liveWithParent(): void {
  process.on('disconnect', () => process.exit(1))
  process.on('SIGINT', () => undefined)
  process.on('SIGTERM', () => undefined)
}

/** Microseconds of the clock that all processes of this machine share and that is never set. */
export function monotonicTime(): number {
  return Number(process.hrtime.bigint() / 1000n)
}

/** Writes by the clock. A writer that waited for its last commit would take fewer samples when the server is slow. */
export function atRate(perSecond: number, write: (n: number) => Promise<void>): AsyncDisposable {
  const began = performance.now()
  const writes: Promise<void>[] = []
  const timer = setInterval(() => {
    while (writes.length < ((performance.now() - began) * perSecond) / 1000) {
      const written = write(writes.length)
      // Its error is thrown at the end.
      written.catch(() => undefined)
      writes.push(written)
    }
  }, 1000 / perSecond)
  return {
    async [Symbol.asyncDispose]() {
      clearInterval(timer)
      await Promise.all(writes)
    },
  }
}

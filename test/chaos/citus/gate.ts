/** Transactions pass a gate just before they commit. A fault closes it to collect some, and so aims at their commits. */
export class Gate {
  #waiting: (() => void)[] | undefined
  /** How many transactions have reached the gate so far. */
  arrivals = 0

  async pass(): Promise<void> {
    this.arrivals++
    const waiting = this.#waiting
    if (waiting !== undefined) await new Promise<void>((resolve) => waiting.push(resolve))
  }

  close(): void {
    this.#waiting ??= []
  }

  open(): void {
    for (const resume of this.#waiting ?? []) resume()
    this.#waiting = undefined
  }
}

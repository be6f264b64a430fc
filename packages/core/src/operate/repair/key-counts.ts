/**
 * Counts something for each key, which it knows by its hash. A million keys take about 20 MB here, outside the heap. A `Map` would
 * take several times as much, because it stores each hash as an object.
 */
export class KeyCounts {
  /** Each cell has a hash plus one, so that 0 marks a free cell. */
  #cells = new Float64Array(1024)
  #counts = new Uint32Array(1024)
  #used = 0

  of(hash: number): number {
    return this.#counts[this.#indexOf(hash)] ?? 0
  }

  add(hash: number, count = 1): void {
    const index = this.#indexOf(hash)
    if (this.#cells[index] === 0) this.#used += 1
    this.#cells[index] = hash + 1
    this.#counts[index] = (this.#counts[index] ?? 0) + count
    if (this.#used > 0.8 * this.#cells.length) this.#grow()
  }

  /** Returns the count of a key, and sets it back to 0. */
  take(hash: number): number {
    const count = this.of(hash)
    this.#counts[this.#indexOf(hash)] = 0
    return count
  }

  /** Finds the cell that has this hash, or else the free cell where it belongs. */
  #indexOf(hash: number): number {
    let index = hash % this.#cells.length
    while (this.#cells[index] !== 0 && this.#cells[index] !== hash + 1) index = (index + 1) % this.#cells.length
    return index
  }

  #grow(): void {
    const [cells, counts] = [this.#cells, this.#counts]
    this.#cells = new Float64Array(Math.ceil(1.5 * cells.length))
    this.#counts = new Uint32Array(this.#cells.length)
    this.#used = 0
    counts.forEach((count, index) => {
      if (count > 0) this.add((cells[index] ?? 0) - 1, count)
    })
  }
}

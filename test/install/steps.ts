/** The steps of a rehearsal with their durations, one at a time. */
export interface Steps {
  /** Runs a step, which resolves with a short result. */
  take(title: string, act: () => Promise<string>): Promise<void>
  /** The successful steps. */
  table(): Record<string, string>[]
}

export function createSteps(say: (line: string) => void): Steps {
  const taken: Record<string, string>[] = []
  return {
    async take(title, act) {
      say(`${title} …`)
      const begin = performance.now()
      const seen = await act()
      const seconds = ((performance.now() - begin) / 1000).toFixed(1)
      say(`  ${seen} (${seconds} s)`)
      taken.push({ step: title, seen, seconds })
    },
    table: () => taken,
  }
}

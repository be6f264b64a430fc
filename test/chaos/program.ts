import { constants } from 'node:os'

export interface Program {
  /** Prints a line of progress. */
  readonly say: (line: string) => void
  /** Aborts at Ctrl-C. */
  readonly signal: AbortSignal
}

/** Runs campaigns and ends the process. `play` resolves with whether every promise was kept. */
export async function runProgram(play: (program: Program) => Promise<boolean>): Promise<never> {
  const interrupted = new AbortController()
  for (const name of ['SIGINT', 'SIGTERM'] as const) {
    process.once(name, () => {
      process.exitCode = 128 + constants.signals[name]
      interrupted.abort(new Error(`ended by ${name}`))
    })
  }
  const began = performance.now()
  function say(line: string): void {
    console.error(`${((performance.now() - began) / 1000).toFixed(1).padStart(6)} s  ${line}`)
  }
  try {
    process.exitCode = (await play({ say, signal: interrupted.signal })) ? 0 : 1
  } catch (error) {
    if (!interrupted.signal.aborted) {
      console.error(error)
      process.exitCode = 1
    } else say('interrupted; everything was stopped and removed')
  }
  process.exit()
}

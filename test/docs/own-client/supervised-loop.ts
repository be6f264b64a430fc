import { expect, onTestFailed, onTestFinished } from 'vitest'
import { patiently, type Shop } from './shop-fixture.ts'

export interface SupervisedLoop {
  /** What all its processes have printed so far. */
  readonly printed: () => string
  /** Kills the process, and the supervisor starts another. */
  crash(): Promise<unknown>
  /** Ends the process with SIGTERM, as a deployment does. */
  stop(): Promise<void>
}

/** Runs the page's loop until the test ends, and starts it again after each exit. */
export function supervise(shop: Shop): SupervisedLoop {
  const start = () => shop.startBilling(`${shop.name}.ts`)
  let [program, earlier] = [start(), '']
  const stopping = new AbortController()
  const supervising = (async () => {
    for (await program.end; !stopping.signal.aborted; await program.end) {
      earlier += program.printed()
      program = start()
    }
  })()
  const loop: SupervisedLoop = {
    printed: () => earlier + program.printed(),
    crash() {
      program.process.kill('SIGKILL')
      return program.end
    },
    stop() {
      stopping.abort()
      program.process.kill('SIGTERM')
      return supervising
    },
  }
  onTestFailed(() => console.error(loop.printed()))
  onTestFinished(() => loop.stop())
  return loop
}

/** Starts two processes, and returns the first when both have reached the broker. */
export async function superviseTwo(shop: Shop): Promise<SupervisedLoop> {
  async function startOne(count: number): Promise<SupervisedLoop> {
    const loop = supervise(shop)
    if (shop.name === 'kafka') await expect.poll(loop.printed, patiently).toContain('has joined the group')
    else await expect.poll(() => shop.proxy.connections(), patiently).toBeGreaterThanOrEqual(count)
    return loop
  }
  const first = await startOne(1)
  await startOne(2)
  return first
}

import { once } from 'node:events'
import { oneLine } from './settings.ts'

/** Stops the process's work. Resolves when all of it has ended. */
export type Stop = () => Promise<void>

/**
 * One process of the system: it starts, reports that, and stops when asked to, or when its parent has ended. If it
 * cannot start it prints the reason in one line, and exits with 1.
 */
export async function runProcess(start: () => Promise<Stop>): Promise<void> {
  const asked = Promise.race([once(process, 'SIGTERM'), once(process, 'SIGINT'), once(process, 'disconnect')])
  await runOnce(async () => {
    const stop = await start()
    console.log('ready')
    await asked
    await stop()
  })
}

/** A program that ends when its work is done. An error is printed in one line, with exit code 1. */
export async function runOnce(work: () => Promise<void>): Promise<never> {
  try {
    await work()
    process.exit(0)
  } catch (error) {
    console.error(oneLine(error))
    process.exit(1)
  }
}

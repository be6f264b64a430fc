import { fileURLToPath } from 'node:url'
import { expect } from 'vitest'
import { lastJson, startCommand } from '../scenarios/run-program.ts'
import { bundle } from './bundle.ts'
import type { Verdict } from './judge.ts'

/** Servers start slowly on a busy machine. */
export const patience = 10 * 60_000

let campaign: Promise<URL> | undefined

/** Runs a campaign with a new seed, checks its exit code, and prints the command that repeats it. */
export async function play(exit: 0 | 1, ...args: readonly string[]): Promise<Verdict> {
  const seeded = [...args, '--seed', String(Math.floor(Math.random() * 1e9))]
  console.log(`npm run campaign -- ${seeded.join(' ')}`)
  const program = fileURLToPath(await (campaign ??= bundle(new URL('./chaos.ts', import.meta.url))))
  const end = await startCommand([process.execPath, program, ...seeded, '--json'], process.env).end
  expect(end.how, `${end.stdout}\n${end.stderr}`).toBe(exit)
  return lastJson(end) as unknown as Verdict
}

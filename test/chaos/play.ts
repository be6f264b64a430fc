import { appendFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { lastJson, startCommand } from '@inorder/harness'
import { expect } from 'vitest'
import { bundle } from './bundle.ts'
import { campaignRow } from './campaigns-page.ts'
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
  // The release run collects a row for each campaign that must keep its promises.
  const rows = process.env.INORDER_CAMPAIGN_ROWS
  if (rows !== undefined && exit === 0)
    appendFileSync(rows, `${campaignRow(seeded, end.stdout.endsWith('}\n') ? lastJson(end) : {})}\n`)
  expect(end.how, `${end.stdout}\n${end.stderr}`).toBe(exit)
  return lastJson(end) as unknown as Verdict
}

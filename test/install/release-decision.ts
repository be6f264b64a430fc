import { strictEqual } from 'node:assert/strict'
import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { runCommand } from '@inorder/harness'
import { parse } from 'yaml'

interface VersionJob {
  readonly outputs: { readonly due: string }
  readonly steps: readonly { readonly id?: string; readonly run?: string }[]
}

/** Runs the script with which the workflow Release decides whether a release is due, in this checkout. */
export async function isReleaseDue(cwd: string): Promise<boolean> {
  const workflow = await readFile(join(cwd, '.github/workflows/release.yml'), 'utf8')
  const { outputs, steps } = (parse(workflow) as { jobs: { version: VersionJob } }).jobs.version
  strictEqual(outputs.due, `\${{ steps.decision.outputs.due }}`, 'The script must make the whole decision.')
  const script = steps.find(({ id }) => id === 'decision')?.run
  if (script === undefined) throw new Error('release.yml has no script with the id "decision".')
  const output = join(cwd, '.git', 'step-output')
  await writeFile(output, '')
  await runCommand('bash', ['-ec', script], { cwd, env: { GITHUB_OUTPUT: output } })
  return /^due=true$/m.test(await readFile(output, 'utf8'))
}

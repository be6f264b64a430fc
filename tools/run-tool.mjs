import { spawn } from 'node:child_process'
import { delimiter, dirname, join } from 'node:path'
import { text } from 'node:stream/consumers'
import { fileURLToPath } from 'node:url'

export const root = dirname(dirname(fileURLToPath(import.meta.url)))

/** The options of `spawn` for a program of the installed dependencies. */
export function toolOptions() {
  return {
    cwd: root,
    shell: process.platform === 'win32',
    env: {
      ...process.env,
      // turbo looks for pnpm on the PATH. It is a dependency of the root, so that contributors need not install it.
      PATH: [join(root, 'node_modules', '.bin'), process.env.PATH].join(delimiter),
      NO_COLOR: '1',
      FORCE_COLOR: undefined,
      TURBO_TELEMETRY_DISABLED: '1',
    },
  }
}

/**
 * Runs a program of the installed dependencies. Resolves with its output if it failed, else with an empty text.
 * `cwd` defaults to the root of the repository.
 */
export async function runTool(name, args, { cwd = root } = {}) {
  const child = spawn(name, args, { ...toolOptions(), cwd, stdio: ['ignore', 'pipe', 'pipe'] })
  const exit = new Promise((resolve, reject) => {
    child.on('error', reject)
    child.on('close', resolve)
  })
  const [output, errors, code] = await Promise.all([text(child.stdout), text(child.stderr), exit])
  return code === 0 ? '' : `${output}${errors}\n${name} ended with exit code ${code}.`
}

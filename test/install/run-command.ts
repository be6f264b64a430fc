import { execFile } from 'node:child_process'
import { promisify } from 'node:util'

export interface CommandPlace {
  readonly cwd: string
  /** In addition to the variables of this process. */
  readonly env?: NodeJS.ProcessEnv
}

/** Longer than any command takes on a busy machine. */
const longestMs = 600_000

/**
 * Runs a program to its end and resolves with its output.
 *
 * @throws Error with all its output when its exit code is not 0.
 */
export async function runCommand(program: string, args: readonly string[], place: CommandPlace): Promise<string> {
  // The settings of a test run begin with INORDER_ too, and `inorder relay run` refuses variables that it does not know.
  const inherited = Object.entries(process.env).filter(([name]) => !name.startsWith('INORDER_'))
  const env = { ...Object.fromEntries(inherited), NO_COLOR: '1', FORCE_COLOR: undefined, ...place.env }
  try {
    const options = { cwd: place.cwd, env, timeout: longestMs, maxBuffer: 2 ** 26 }
    const { stdout } = await promisify(execFile)(program, args, options)
    return stdout
  } catch (cause) {
    const { stdout = '', stderr = '' } = cause as { stdout?: string; stderr?: string }
    throw new Error(`${[program, ...args].join(' ')} failed in ${place.cwd}:\n${stdout}${stderr}`, { cause })
  }
}

/** Commits all files of a folder. If it has no repository, it gets one with the branch `main`. */
export async function commitAll(cwd: string): Promise<void> {
  for (const args of [
    ['init', '--quiet', '--initial-branch=main'],
    ['config', 'user.name', 'A test'],
    ['config', 'user.email', 'test@localhost'],
    ['add', '--all'],
    ['commit', '--quiet', '--message=Add all files'],
  ])
    await runCommand('git', args, { cwd })
}

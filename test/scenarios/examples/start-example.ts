import { execFileSync } from 'node:child_process'
import { setTimeout as delay } from 'node:timers/promises'
import { freshDatabase, startCommand } from '@inorder/harness'
import { variablesOf } from '../../../tools/example/example-folder.ts'

export interface ExampleEnd {
  /** The exit code, or the signal that ended it. */
  readonly how: number | string
  readonly stdout: string
  readonly stderr: string
  /** Processes that outlived it. */
  readonly leftRunning: readonly number[]
}

/** A busy machine takes seconds for it. The full time passes only if something is left running. */
const graceMs = 15_000

/** An empty database for each one that an example needs, by its variable. */
export async function freshDatabases(folder: string): Promise<Record<string, string>> {
  const urls: Record<string, string> = {}
  for (const name of variablesOf(folder)) if (name.endsWith('DATABASE_URL')) urls[name] = await freshDatabase()
  return urls
}

/** The variables that make a program run as in a user's shell. */
export function environmentWith(variables: Readonly<Record<string, string | undefined>>): NodeJS.ProcessEnv {
  return {
    // Hides the SDK's warning about the end of support for this Node version.
    AWS_SDK_JS_NODE_VERSION_SUPPORT_WARNING_DISABLED: 'true',
    NO_COLOR: '1',
    FORCE_COLOR: undefined,
    NODE_OPTIONS: undefined,
    ...variables,
  }
}

/** Runs `npm start` in the folder of an example, and ends it when it takes longer than `mostMs`. */
export async function startExample(
  folder: string,
  variables: Readonly<Record<string, string | undefined>>,
  { mostMs, args = [] }: { readonly mostMs: number; readonly args?: readonly string[] },
): Promise<ExampleEnd> {
  // The leader of a separate process group, whose members can be counted afterwards.
  const command = ['npm', 'start', '--silent', '--', ...args]
  const { process: child, end: outputs } = startCommand(command, environmentWith(variables), {
    cwd: folder,
    detached: true,
  })
  const group = child.pid ?? Number.NaN
  const exit = new Promise<number | string>((resolve, reject) => {
    child.once('error', reject)
    child.once('exit', (code, signal) => resolve(signal ?? code ?? 'unknown'))
  })
  const late = new AbortController()
  const tooLate = delay(mostMs, 'too late', { signal: late.signal }).catch(() => 'in time')
  const how = await Promise.race([exit, tooLate])
  late.abort()
  // What compiles its sources ends when it sees that the program has, and closes its output with that.
  const settled = new AbortController()
  await Promise.race([outputs, delay(graceMs, undefined, { signal: settled.signal }).catch(() => undefined)])
  settled.abort()
  const leftRunning = processesOf(group)
  for (const pid of leftRunning) process.kill(pid, 'SIGKILL')
  const { stdout, stderr } = await outputs
  return { how, stdout, stderr, leftRunning }
}

/** The living processes of a group. A zombie still has its pid. */
function processesOf(group: number): number[] {
  const listing = execFileSync('ps', ['-A', '-o', 'pid=,pgid=,stat='], { encoding: 'utf8' })
  return listing.split('\n').flatMap((line) => {
    const [pid, groupOfIt, state = ''] = line.trim().split(/\s+/)
    return Number(groupOfIt) === group && !state.startsWith('Z') ? [Number(pid)] : []
  })
}

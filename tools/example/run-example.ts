import { type ChildProcess, spawn } from 'node:child_process'
import { constants } from 'node:os'
import { forgetShellServers } from '@inorder/harness'
import { variablesOf } from './example-folder.ts'
import { installPacked } from './install-packed.ts'
import { startServers, withoutGiven } from './servers.ts'

export interface ExampleRun {
  /** Uses the packed packages instead of their sources. */
  readonly packed: boolean
  /** Uses the servers whose addresses are in the environment, and starts only the other servers. */
  readonly useEnv: boolean
  /** Arguments of the example. */
  readonly args: readonly string[]
}

/**
 * Starts the servers that an example needs, runs its `npm start`, and stops them. Resolves with its exit code.
 *
 * @throws Error when a server is missing or the packages cannot be installed.
 */
export async function runExample(folder: string, { packed, useEnv, args }: ExampleRun): Promise<number> {
  const say = (line: string): void => console.error(line)
  if (!useEnv) forgetShellServers()
  const names = withoutGiven(variablesOf(folder, args), process.env, say)
  using installed = packed ? await installPacked(folder, say) : undefined
  await using servers = await startServers(names, say)
  const sources = packed
    ? {}
    : { NODE_OPTIONS: `${process.env.NODE_OPTIONS ?? ''} --conditions=@inorder/source`.trim() }
  return await runNpm(['start', '--silent', '--', ...args], installed?.folder ?? folder, {
    ...servers.variables,
    ...sources,
  })
}

/** Resolves with the exit code. Forwards an interrupt to npm and its child processes. */
async function runNpm(
  args: readonly string[],
  cwd: string,
  variables: Readonly<Record<string, string>>,
): Promise<number> {
  const windows = process.platform === 'win32'
  const child = spawn(windows ? 'npm.cmd' : 'npm', args, {
    cwd,
    shell: windows,
    // In its own process group, to signal the children of npm too: npm ends without waiting for them.
    detached: !windows,
    stdio: ['ignore', 'inherit', 'inherit'],
    env: { ...process.env, ...variables },
  })
  const stopListening = passOnSignals(child)
  try {
    return await new Promise<number>((resolve, reject) => {
      child.once('error', reject)
      child.once('close', (code, signal) => resolve(code ?? 128 + constants.signals[signal ?? 'SIGKILL']))
    })
  } finally {
    stopListening()
  }
}

function passOnSignals(child: ChildProcess): () => void {
  const names = ['SIGINT', 'SIGTERM'] as const
  const listeners = names.map((name) => [name, () => signalGroup(child, name)] as const)
  for (const [name, listener] of listeners) process.on(name, listener)
  return () => {
    for (const [name, listener] of listeners) process.off(name, listener)
  }
}

function signalGroup(child: ChildProcess, signal: NodeJS.Signals): void {
  if (process.platform === 'win32' || child.pid === undefined) child.kill(signal)
  else process.kill(-child.pid, signal)
}

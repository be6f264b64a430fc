import { type ChildProcess, spawn, type SpawnOptions } from 'node:child_process'
import { fileURLToPath } from 'node:url'

const root = fileURLToPath(new URL('../../', import.meta.url))

export interface ProgramEnd {
  /** The exit code, or the signal that ended it. */
  readonly how: number | string
  readonly stdout: string
  readonly stderr: string
}

export interface Program {
  readonly process: ChildProcess
  /** Resolves with its output when it has ended. */
  readonly end: Promise<ProgramEnd>
  /** What a terminal would show so far, from both stdout and stderr. */
  readonly printed: () => string
}

/** Starts a TypeScript program of this repository as the scripts in package.json do. */
export function startProgram(path: string, args: readonly string[], env: NodeJS.ProcessEnv = process.env): Program {
  return startCommand([process.execPath, '--conditions=@inorder/source', '--import', 'tsx', path, ...args], env)
}

export function startCommand(
  [program = '', ...args]: readonly string[],
  env: NodeJS.ProcessEnv,
  options: Pick<SpawnOptions, 'cwd' | 'detached'> = {},
): Program {
  const child = spawn(program, args, { cwd: root, ...options, env, stdio: ['ignore', 'pipe', 'pipe'] })
  const output = { stdout: '', stderr: '' }
  let printed = ''
  for (const name of ['stdout', 'stderr'] as const)
    child[name].setEncoding('utf8').on('data', (chunk: string) => {
      output[name] += chunk
      printed += chunk
    })
  const end = new Promise<ProgramEnd>((resolve) => {
    child.once('close', (code, signal) => resolve({ how: signal ?? code ?? 'unknown', ...output }))
  })
  return { process: child, end, printed: () => printed }
}

/** The last line of standard output, which `--json` promises to be one JSON object. */
export function lastJson({ stdout }: ProgramEnd): Record<string, unknown> {
  return JSON.parse(stdout.trimEnd().split('\n').at(-1) ?? '') as Record<string, unknown>
}

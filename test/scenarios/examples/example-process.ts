import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { guardProcess, releaseProcess } from '@inorder/harness'
import { expect } from 'vitest'
import { environmentWith } from './start-example.ts'

export interface ExampleProcess extends AsyncDisposable {
  /** Its standard output and standard error so far. */
  readonly output: () => string
  /** Resolves with the exit code, or the signal that ended it. */
  readonly ended: Promise<number | string>
  /** Resolves with the first match in its output. */
  heard(pattern: RegExp): Promise<RegExpExecArray>
  /** Sends a signal, and resolves as `ended` does. */
  end(signal: 'SIGTERM' | 'SIGKILL'): Promise<number | string>
}

/** Runs one program in the `src` of an example, as its script in package.json does. */
export function startProcess(
  folder: string,
  [program, ...args]: readonly [string, ...string[]],
  variables: Readonly<Record<string, string>>,
): ExampleProcess {
  const child = spawn(process.execPath, ['--import', 'tsx', `src/${program}.ts`, ...args], {
    cwd: folder,
    env: environmentWith(variables),
    stdio: ['ignore', 'pipe', 'pipe'],
  })
  const { pid } = child
  if (pid !== undefined) guardProcess(pid, 'SIGKILL')
  let output = ''
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (text: Buffer) => (output += String(text)))
  const ended = once(child, 'close').then(([code, signal]) => {
    if (pid !== undefined) releaseProcess(pid)
    return (signal ?? code) as number | string
  })
  function end(signal: NodeJS.Signals): Promise<number | string> {
    child.kill(signal)
    return ended
  }
  return {
    output: () => output,
    ended,
    async heard(pattern) {
      await expect.poll(() => output, { timeout: 60_000 }).toMatch(pattern)
      return pattern.exec(output) as RegExpExecArray
    },
    end,
    async [Symbol.asyncDispose]() {
      await end('SIGKILL')
    },
  }
}

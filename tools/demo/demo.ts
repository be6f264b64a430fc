import { spawn } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { forgetShellServers, startPostgres } from '@inorder/harness'

// `npm run demo` runs `inorder demo` on a private PostgreSQL, so that users need none. Options and exit codes are those of
// `inorder demo`.

const main = fileURLToPath(new URL('../../packages/cli/src/main.ts', import.meta.url))

/** Runs the command line with this process's options. Resolves with its exit code. */
async function inorder(args: readonly string[]): Promise<number> {
  const child = spawn(process.execPath, [...process.execArgv, main, ...args], { stdio: 'inherit' })
  // In a terminal the child gets Ctrl-C too. Do not forward it a second time.
  for (const name of ['SIGINT', 'SIGTERM'] as const) process.on(name, () => !process.stdin.isTTY && child.kill(name))
  return new Promise((resolve, reject) => {
    child.once('error', reject)
    child.once('close', (code) => {
      resolve(code ?? 1)
    })
  })
}

const given = process.argv.slice(2)
if (given.includes('--help') || given.includes('-h')) process.exitCode = await inorder(['demo', '--help'])
else if (given.some((word) => /^--url($|=)/.test(word))) process.exitCode = await inorder(['demo', ...given])
else {
  forgetShellServers()
  await using server = await startPostgres()
  process.exitCode = await inorder(['--url', await server.createDatabase('demo'), 'demo', ...given])
}

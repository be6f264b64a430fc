#!/usr/bin/env node
import { exitCodes } from './io.ts'
import { run } from './run.ts'

// A command does all its work and keeps its exit code, however slowly its reader reads, and even if that reader has left.

/** How long open sockets may keep the process alive after its command, in ms. */
const afterMs = 5000

const interrupted = new AbortController()
for (const name of ['SIGINT', 'SIGTERM'] as const)
  process.on(name, () => {
    // A second signal means: do not wait for a server that does not answer.
    if (interrupted.signal.aborted) process.exit(exitCodes.interrupted)
    interrupted.abort(new Error(`interrupted by ${name}`))
  })

let isLog = false
const unread = new AbortController()
process.stdout.on('error', (error) => unread.abort(error))
// An error of stderr cannot be reported anywhere.
process.stderr.on('error', () => undefined)
// The error of the last write can arrive after the command has ended.
process.on('exit', (code) => {
  const error = unread.signal.reason as NodeJS.ErrnoException | undefined
  // A reader such as `head` leaves on purpose, whereas a full disk loses results that somebody wanted.
  if (isLog || error === undefined || error.code === 'EPIPE' || error.code === 'ECONNRESET') return
  process.stderr.write(
    `The command has run, but its output is incomplete: ${error.message}. Check where stdout goes.\n`,
  )
  if (code === exitCodes.fine) process.exitCode = exitCodes.finding
})

process.exitCode = await run(process.argv.slice(2), {
  stdout: process.stdout,
  stderr: process.stderr,
  env: process.env,
  cwd: process.cwd(),
  interactive: process.stdin.isTTY && process.stderr.isTTY,
  signal: interrupted.signal,
  unread: unread.signal,
  treatOutputAsLog() {
    isLog = true
  },
})
// A publisher that hangs keeps its sockets open. They would keep the process alive, and its supervisor could not restart it.
// Only results are worth a longer wait, and a signal ends that wait.
setInterval(() => {
  if (isLog || process.stdout.writableLength + process.stderr.writableLength === 0) process.exit()
  if (interrupted.signal.aborted) process.exit(exitCodes.interrupted)
}, afterMs).unref()

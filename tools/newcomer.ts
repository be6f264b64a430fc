import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { startCommand } from '@inorder/harness'
import { commandsOfNewcomer } from './newcomer/commands-of-newcomer.ts'
import { root } from './run-tool.mjs'

// `npm run nightly -- newcomer` tests the first steps of a new user. In a fresh clone it runs the commands of the README, then
// those of each example, and stops at the first failure.
// Exit codes: 0 success, 1 a command failed, 2 invalid options or a repository that cannot be cloned.

const usage = `npm run nightly -- newcomer [-- --from REPOSITORY] [--examples NAME,NAME]

  --from      what to clone; this repository unless given, as it was committed last
  --examples  only these; all of them unless given`

function readOptions(): { from: string; examples: readonly string[] | undefined } {
  try {
    const { values } = parseArgs({
      options: { from: { type: 'string', default: root }, examples: { type: 'string' }, help: { type: 'boolean' } },
    })
    if (values.help === true) {
      console.log(usage)
      process.exit(0)
    }
    return { from: resolve(values.from), examples: values.examples?.split(',') }
  } catch (error) {
    return refuse(`${error instanceof Error ? error.message : String(error)}\n\n${usage}`)
  }
}

function refuse(message: string): never {
  console.error(message)
  process.exit(2)
}

interface Ran {
  readonly command: string
  readonly seconds: number
  readonly exitCode: number | string
}

function show(all: readonly Ran[]): void {
  const width = Math.max(...all.map(({ command }) => command.length))
  console.log()
  for (const { command, seconds, exitCode } of all)
    console.log(
      `${command.padEnd(width)}  ${seconds.toFixed(1).padStart(6)} s  ${exitCode === 0 ? 'passed' : 'FAILED'}`,
    )
}

async function visit(clone: string, examples: readonly string[] | undefined): Promise<boolean> {
  const ran: Ran[] = []
  for (const { command, source } of commandsOfNewcomer(clone, examples)) {
    console.log(`$ ${command}`)
    const began = performance.now()
    // A new terminal does not have the NODE_OPTIONS of this process.
    const { end, printed } = startCommand([command], { NODE_OPTIONS: undefined }, { cwd: clone, shell: true })
    const { how: exitCode } = await end
    ran.push({ command, exitCode, seconds: (performance.now() - began) / 1000 })
    if (exitCode === 0) continue
    console.log(`${printed().trimEnd()}\n\nThe command of ${source} ended with exit code ${exitCode}: ${command}`)
    show(ran)
    return false
  }
  show(ran)
  return true
}

const { from, examples } = readOptions()
const place = mkdtempSync(join(tmpdir(), 'inorder-newcomer-'))
try {
  const clone = join(place, 'clone')
  const { status, stderr } = spawnSync('git', ['clone', '--quiet', from, clone], { encoding: 'utf8' })
  if (status === 0) process.exitCode = (await visit(clone, examples)) ? 0 : 1
  else {
    console.error(`${from} cannot be cloned: ${stderr}`)
    process.exitCode = 2
  }
} catch (error) {
  console.error(error instanceof Error ? error.message : error)
  process.exitCode = 2
} finally {
  rmSync(place, { recursive: true, force: true })
}

import { spawnSync } from 'node:child_process'
import { root } from './run-tool.mjs'

/**
 * Runs programs of this repository: all parts, or the one that the first argument names, with the remaining arguments. A failed
 * part does not stop the others. Parts in `onRequest` run only when named. Those with `hasOptions` answer `--help` themselves.
 */
export function runParts(command, parts) {
  const [name, ...rest] = process.argv.slice(2)
  const asksForHelp = [name, ...rest].some((word) => word === '--help' || word === '-h')
  if (name !== undefined && (!Object.hasOwn(parts, name) || (asksForHelp && !parts[name].hasOptions))) {
    const listed = Object.entries(parts).map(([each, { does }]) => `  ${each.padEnd(12)} ${does}`)
    console.error(`npm run ${command} [-- PART [OPTIONS]]\n\n${listed.join('\n')}`)
    process.exit(asksForHelp ? 0 : 2)
  }
  if (name !== undefined) process.exit(statusOf(parts[name], rest))
  const chosen = Object.keys(parts).filter((each) => !parts[each].onRequest)
  const failed = chosen.filter((each) => {
    const began = performance.now()
    const ok = statusOf(parts[each], []) === 0
    const seconds = Math.round((performance.now() - began) / 1000)
    console.log(`The part ${each} ${ok ? 'passed' : 'FAILED'} after ${seconds} s.`)
    return !ok
  })
  console.log(failed.length === 0 ? `All parts passed.` : `Failed: ${failed.join(', ')}.`)
  process.exitCode = failed.length === 0 ? 0 : 1
}

function statusOf({ run: [program, ...args], env }, rest) {
  const loader = program.endsWith('.ts') ? ['--conditions=@inorder/source', '--import', 'tsx'] : []
  const { status } = spawnSync(process.execPath, [...loader, program, ...args, ...rest], {
    cwd: root,
    stdio: 'inherit',
    env: { ...process.env, ...env },
  })
  return status ?? 1
}

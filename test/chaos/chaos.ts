import { available, forgetShellServers } from '@inorder/harness'
import { runBackfillCommand } from './backfill/command.ts'
import { readChaosOptions } from './chaos-options.ts'
import { runCitusCommand } from './citus/command.ts'
import { runDeploymentsCommand } from './deployments/command.ts'
import { runEffectsCommand } from './effects/command.ts'
import { neededServers } from './fixture-options.ts'
import { runFlappingCommand } from './flapping/command.ts'
import { runJoinsCommand } from './joins/command.ts'
import { judge } from './judge.ts'
import { keepEvidence } from './keep-evidence.ts'
import { presets } from './presets.ts'
import { runProgram } from './program.ts'
import type { FaultInFlight } from './relays.ts'
import { printVerdict } from './report.ts'
import { runPreset } from './run-preset.ts'
import { runSlowCommand } from './slow/command.ts'

// `npm run campaign -- NAME`. Exit codes: 0 every promise was kept, 1 one was not, 2 wrong options, 130 interrupted.

forgetShellServers()
if (process.argv[2] === 'effects') await runEffectsCommand(process.argv.slice(3))
if (process.argv[2] === 'deployments') await runDeploymentsCommand(process.argv.slice(3))
if (process.argv[2] === 'backfill') await runBackfillCommand(process.argv.slice(3))
if (process.argv[2] === 'joins') await runJoinsCommand(process.argv.slice(3))
if (process.argv[2] === 'citus') await runCitusCommand(process.argv.slice(3))
if (process.argv[2] === 'flapping') await runFlappingCommand(process.argv.slice(3))
if (process.argv[2] === 'slow') await runSlowCommand(process.argv.slice(3))

const list = presets.map(({ name, about }) => `  ${name.padEnd(18)} ${about}`).join('\n')
const options = readChaosOptions(process.argv.slice(2), list)
const preset = presets.find(({ name }) => name === options.name)
if (preset === undefined) {
  console.error(`${options.name === '' ? 'Name a preset' : `There is no preset ${options.name}`}. There are:\n${list}`)
  process.exit(2)
}
const servers = neededServers({ ...preset.fixture, ...options.fixture })
if (!servers.every((server) => available(server, { own: true }))) process.exit(2)

const events = options.events ?? preset.events
// With `--events`, the campaign has no time limit.
const minutes = options.minutes ?? (events === undefined ? 1 : 24 * 60)

await runProgram(async ({ say, signal }) => {
  const evidence = await runPreset(preset, {
    ms: minutes * 60_000,
    events,
    inFlight: [
      ...Array<FaultInFlight>(options.lostAcks).fill('acknowledgement lost'),
      ...Array<FaultInFlight>(options.kill).fill('relay killed'),
    ],
    fixture: options.fixture,
    standstillMs: options.timeout * 1000,
    seed: options.seed,
    say,
    signal,
  })
  const verdict = judge(evidence, preset.check?.(evidence))
  printVerdict(verdict)
  if (!verdict.ok && preset.fails !== true)
    say(`all evidence is in ${await keepEvidence({ ...evidence, answers: evidence.answers.all() }, verdict)}`)
  if (options.json) console.log(JSON.stringify(verdict))
  return verdict.ok
})

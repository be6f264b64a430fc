import { writeFile } from 'node:fs/promises'
import { constants } from 'node:os'
import { available } from '@inorder/harness'
import { readChaosOptions } from './chaos-options.ts'
import { currentCommit } from './current-commit.ts'
import { neededServers } from './fixture-options.ts'
import { judge } from './judge.ts'
import { keepEvidence } from './keep-evidence.ts'
import { presets } from './presets.ts'
import type { FaultInFlight } from './relays.ts'
import { printVerdict } from './report.ts'
import { runPreset } from './run-preset.ts'

// `npm run campaign -- NAME`. Exit codes: 0 every promise was kept, 1 one was not, 2 wrong options, 130 interrupted.

const list = presets.map(({ name, about }) => `  ${name.padEnd(18)} ${about}`).join('\n')
const options = readChaosOptions(process.argv.slice(2), list)
const preset = presets.find(({ name }) => name === options.name)
if (preset === undefined) {
  console.error(`${options.name === '' ? 'Name a preset' : `There is no preset ${options.name}`}. There are:\n${list}`)
  process.exit(2)
}
const servers = neededServers({ ...preset.fixture, ...options.fixture })
if (!servers.every((server) => available(server, { own: true }))) process.exit(2)

const interrupted = new AbortController()
for (const name of ['SIGINT', 'SIGTERM'] as const) {
  process.once(name, () => {
    process.exitCode = 128 + constants.signals[name]
    interrupted.abort(new Error(`ended by ${name}`))
  })
}

const began = performance.now()
function say(line: string): void {
  console.error(`${((performance.now() - began) / 1000).toFixed(1).padStart(6)} s  ${line}`)
}

const events = options.events ?? preset.events
// With `--events`, the campaign has no time limit.
const minutes = options.minutes ?? (events === undefined ? 1 : 24 * 60)
const commit = options.save ? currentCommit() : undefined
try {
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
    signal: interrupted.signal,
  })
  const verdict = judge(evidence, preset.check?.(evidence))
  printVerdict(verdict)
  if (!verdict.ok && preset.fails !== true) say(`all evidence is in ${await keepEvidence(evidence, verdict)}`)
  if (options.save) {
    const result = { on: new Date().toISOString().slice(0, 10), commit, minutes, ...verdict }
    await writeFile(
      new URL(`results/${preset.name}.json`, import.meta.url),
      `${JSON.stringify(result, undefined, 2)}\n`,
    )
  }
  if (options.json) console.log(JSON.stringify(verdict))
  process.exitCode = verdict.ok ? 0 : 1
} catch (error) {
  if (!interrupted.signal.aborted) {
    console.error(error)
    process.exitCode = 1
  } else say('interrupted; everything was stopped and removed')
}

// Everything was stopped and printed. Without this, Node 20.20 sometimes loops forever in its clean-up of reset
// connections: in three of five campaigns behind the pooler.
process.exit()

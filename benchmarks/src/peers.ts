import { readFile } from 'node:fs/promises'
import { runTool } from '../../tools/run-tool.mjs'
import { type Benchmark, wanted } from './benchmark.ts'
import { contenders } from './peers/contenders.ts'
import { drain } from './peers/phases/drain.ts'
import { latency } from './peers/phases/latency.ts'
import { wall } from './peers/phases/wall.ts'
import { writerCost } from './peers/phases/writer-cost.ts'
import type { Phase, PhaseResult } from './peers/phase.ts'
import { startBenchmarkServer } from './server.ts'
import type { Table } from './table.ts'

const phases = [drain, latency, wall, writerCost]

export const peers: Benchmark = {
  name: 'peers',
  about: 'Inorder compared with pg-boss, graphile-worker and pg-transactional-outbox, on the same server',
  parts: () => phases.flatMap(partsOf),
  async run(context) {
    context.say('building @inorder/core')
    const problem = await runTool('turbo', [
      'run',
      'build',
      '--filter=@inorder/core',
      '--output-logs=errors-only',
      '--ui=stream',
    ])
    if (problem !== '') throw new Error(problem)
    await using server = await startBenchmarkServer({ max_connections: '150' })
    const results: PhaseResult[] = []
    for (const phase of phases.filter((each) => partsOf(each).some((part) => wanted(context.only, part))))
      results.push(await phase.run(server, context).catch((error: unknown) => unfinished(phase.name, error)))
    return {
      tables: [...results.flatMap(({ tables }) => tables), settingsTable()],
      figures: results.flatMap(({ figures }) => figures),
      environment: {
        ...server.environment,
        ...(await peerVersions(['pg-boss', 'graphile-worker', 'pg-transactional-outbox'])),
      },
      broken: results.flatMap(({ broken }) => broken),
      charts: results.flatMap(({ charts }) => charts),
    }
  },
}

function partsOf({ name, parts = [name] }: Phase): readonly string[] {
  return parts
}

/** Reports a phase that threw, so that the results of the other phases are kept. */
function unfinished(name: string, error: unknown): PhaseResult {
  return { tables: [], figures: [], broken: [`${name} could not be measured: ${String(error)}`], charts: [] }
}

function settingsTable(): Table {
  return {
    title: 'Settings, and what is not comparable',
    head: ['', 'settings', 'differs'],
    rows: contenders.map(({ name, settings, differs }) => [name, settings, differs]),
  }
}

export async function peerVersions(names: readonly string[]): Promise<Record<string, string>> {
  const entries = names.map(async (name) => {
    const path = new URL(`../node_modules/${name}/package.json`, import.meta.url)
    const { version } = JSON.parse(await readFile(path, 'utf8')) as { version: string }
    return [name, version] as const
  })
  return Object.fromEntries(await Promise.all(entries))
}

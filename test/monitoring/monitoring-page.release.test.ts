import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { available } from '@inorder/harness'
import { describe, expect, onTestFinished, test } from 'vitest'
import { panelRows } from '../../monitoring/panels.ts'
import { promtool, rulesFile } from './promtool.ts'

const docs = fileURLToPath(new URL('../../docs/', import.meta.url))

function temporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'inorder-prometheus-'))
  onTestFinished(() => {
    rmSync(folder, { recursive: true })
  })
  return folder
}

describe.skipIf(!available('promtool'))('the configuration on the page about monitoring', () => {
  test('is accepted by Prometheus, with the rules', async () => {
    const folder = temporaryFolder()
    mkdirSync(join(folder, 'inorder'))
    const file = join(folder, 'prometheus.yml')
    cpSync(`${docs}samples/monitoring/prometheus.yml`, file)
    expect(await promtool('check', 'config', file)).toContain('alert-rules.yaml')
    cpSync(rulesFile, join(folder, 'inorder/alert-rules.yaml'))
    expect(await promtool('check', 'config', file)).toBe('')
  })
})

test.skipIf(!available('promtool'))('Prometheus accepts the queries of the dashboard and of the guides', async () => {
  const pages = ['logs-metrics-traces.md', 'scale.md']
    .map((name) => readFileSync(`${docs}topics/${name}`, 'utf8'))
    .join('\n')
  const inGuides = pages.match(/^\w+.*\(outbox_.*\)$/gm) ?? []
  expect(inGuides.length).toBeGreaterThan(3)
  const inPanels = panelRows.flatMap(({ panels }) => panels.flatMap(({ queries }) => queries.map(({ expr }) => expr)))
  const rules = [...inGuides, ...inPanels].map((query, index) => ({
    record: `query_${index}`,
    expr: query.replaceAll('$__rate_interval', '1m'),
  }))
  const file = join(temporaryFolder(), 'queries.json')
  writeFileSync(file, JSON.stringify({ groups: [{ name: 'queries', rules }] }))
  expect(await promtool('check', 'rules', file)).toBe('')
})

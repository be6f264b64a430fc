import { cpSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { available } from '@inorder/harness'
import { describe, expect, onTestFinished, test } from 'vitest'
import { promtool, rulesFile } from './promtool.ts'

const docs = fileURLToPath(new URL('../../docs/', import.meta.url))

describe.skipIf(!available('promtool'))('the configuration on the page about monitoring', () => {
  test('is accepted by Prometheus, with the rules', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'inorder-prometheus-'))
    onTestFinished(() => {
      rmSync(folder, { recursive: true })
    })
    mkdirSync(join(folder, 'inorder'))
    const file = join(folder, 'prometheus.yml')
    cpSync(`${docs}samples/monitoring/prometheus.yml`, file)
    expect(await promtool('check', 'config', file)).toContain('alert-rules.yaml')
    cpSync(rulesFile, join(folder, 'inorder/alert-rules.yaml'))
    expect(await promtool('check', 'config', file)).toBe('')
  })
})

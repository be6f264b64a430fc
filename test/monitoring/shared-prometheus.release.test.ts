import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { available, freePort, startGuarded } from '@inorder/harness'
import { expect, onTestFinished, test } from 'vitest'
import { parse } from 'yaml'
import { folderWithConfig, startInorder } from '../../packages/cli/test/program.ts'
import { freshOutbox } from '../../packages/core/test/support/fresh-outbox.ts'
import { rulesFile } from './promtool.ts'

const patiently = { timeout: 60_000, interval: 250 }
const relayConfig = `import { memoryBroker, memoryPublisher } from '@inorder/relay-memory'
export default { relay: { publisher: memoryPublisher(memoryBroker()) }, http: { host: '127.0.0.1', port: 0 } }`

async function startService() {
  const relay = startInorder(['--url', await freshOutbox(), 'relay', 'run'], folderWithConfig(relayConfig))
  return { relay, target: await relay.shows(/(?<=answers at http:\/\/)[\d.:]+/) }
}

/** Starts Prometheus with the page's sample, in which each group of targets is one service. Only addresses and times differ. */
async function startPrometheus(targets: readonly string[]): Promise<(query: string) => Promise<object[]>> {
  const sample = readFileSync(new URL('../../docs/samples/monitoring/prometheus.yml', import.meta.url), 'utf8')
  const [job] = (parse(sample) as { scrape_configs: [{ static_configs: object[] }] }).scrape_configs
  const groups = targets.map((target, index) => ({ ...job.static_configs[index], targets: [target] }))
  const config = {
    global: { evaluation_interval: '1s' },
    rule_files: ['rules.yaml'],
    scrape_configs: [{ ...job, scrape_interval: '2s', static_configs: groups }],
  }
  const [cwd, address] = [folderWithConfig(), `127.0.0.1:${await freePort()}`]
  writeFileSync(join(cwd, 'prometheus.yml'), JSON.stringify(config))
  writeFileSync(join(cwd, 'rules.yaml'), readFileSync(rulesFile, 'utf8').replaceAll(/ for: \w+/g, ' for: 3s'))
  const flags = ['--config.file=prometheus.yml', '--storage.tsdb.path=data', `--web.listen-address=${address}`]
  const server = startGuarded(['prometheus', ...flags], {}, { cwd })
  onTestFinished(async () => {
    server.process.kill('SIGKILL')
    await server.end
  })
  return async (query) => {
    const answer = await fetch(`http://${address}/api/v1/query?query=${encodeURIComponent(query)}`)
    return ((await answer.json()) as { data: { result: { metric: object }[] } }).data.result.map(({ metric }) => metric)
  }
}

// The server comes in the same package as promtool.
test.skipIf(!available('promtool'))(
  'an alert names the service whose only relay has died, although another service has the same schema',
  { timeout: 200_000 },
  async () => {
    const [shop, billing] = await Promise.all([startService(), startService()])
    const ask = await startPrometheus([shop.target, billing.target])
    await expect.poll(() => ask('group by (instance) (outbox_events)'), patiently).toHaveLength(2)
    await expect.poll(() => ask('ALERTS'), patiently).toEqual([])

    billing.relay.process.kill('SIGKILL')

    await expect
      .poll(() => ask('ALERTS{alertstate="firing"}'), patiently)
      .toMatchObject([{ alertname: 'OutboxMetricsMissing', severity: 'critical', outbox: 'billing/outbox' }])
  },
)

import { readFileSync } from 'node:fs'
import { brokerMetricNames, type MetricName, metricNames } from '@inorder/telemetry'
import { expect, test } from 'vitest'

const page = readFileSync(new URL('../../docs/how-to/telemetry.md', import.meta.url), 'utf8')

test('the page lists every metric with its names, kind, unit, labels and meaning', () => {
  const rows = Object.values<MetricName>({ ...metricNames, ...brokerMetricNames }).map(
    ({ prometheus, name, kind, unit, labels, meaning }) => {
      const named = labels.map((label) => `\`${label.replaceAll('.', '_')}\``).join(', ')
      return `| \`${prometheus}\` | \`${name}\` | ${kind} | \`${unit}\` | ${named} | ${meaning} |`
    },
  )
  const given = page.split('\n').filter((line) => line.startsWith('| `'))
  expect(given).toEqual(rows)
})

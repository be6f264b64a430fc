import { readdirSync, readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { checkIds } from '@inorder/core/doctor'
import { brokerMetricNames, type MetricName, metricNames } from '@inorder/telemetry'
import { expect, test } from 'vitest'
import { errorsPage } from '../../tools/reference-pages/errors-page.ts'
import { described } from '../../tools/reference-pages/described-options.ts'
import { optionsOf, optionsPage } from '../../tools/reference-pages/options-page.ts'

const root = fileURLToPath(new URL('../../', import.meta.url))

function read(path: string): string {
  return readFileSync(`${root}${path}`, 'utf8')
}

test('the page about options matches the sources', () => {
  expect(read('docs/reference/options.md'), 'npm run generate -- reference').toBe(optionsPage())
})

test('every exported options type is on the page', () => {
  const indexes = readdirSync(`${root}packages`).map((name) => `packages/${name}/src/index.ts`)
  const exported = [...indexes, 'packages/core/src/diagnose/index.ts'].flatMap((path) =>
    [...read(path).matchAll(/\b(\w+Options)\b/g)].map(([, type = '']) => type),
  )
  const told = new Set(described.map(({ interface: type }) => type))
  // Both clients of Kafka have the same options, which the page shows once.
  const kafka = ['KafkaPublisherOptions', 'KafkaReaderOptions', 'KafkaReceiverOptions']
  // `resume` takes those of `pause` without a reason, and NestJS describes its factories; the others are for authors of adapters.
  const elsewhere = new Set([
    ...kafka,
    'ResumeOptions',
    'SqsFifoQueueOptions',
    'InorderModuleAsyncOptions',
    'UnnamedConsumerOptions',
    'RescheduleOptions',
    'CoalesceOptions',
    'checkOptions',
    'sortClientOptions',
    'SortedClientOptions',
  ])
  expect(exported.length).toBeGreaterThan(15)
  expect(exported.filter((type) => !told.has(type) && !elsewhere.has(type))).toEqual([])
})

test.each(described.map((each) => [`${each.title}, ${each.interface}`, each] as const))(
  'each option of %s has a meaning, and the default in its comment matches the code',
  (_, each) => {
    const options = optionsOf(each)
    expect(options.length).toBeGreaterThan(0)
    for (const { name, meaning, required, defaultNumber } of options) {
      expect(meaning, name).not.toBe('')
      if (required || defaultNumber === undefined) continue
      expect(
        wordsFor(defaultNumber).filter((words) => meaning.includes(words)),
        `${name}: ${meaning}`,
      ).not.toEqual([])
    }
  },
)

/** How a comment may write a number. */
function wordsFor(value: number): string[] {
  const [mebibyte, day] = [1024 * 1024, 24 * 3600 * 1000]
  return [
    value.toLocaleString('en-US'),
    ...(value % mebibyte === 0 ? [`${value / mebibyte} MiB`] : []),
    ...(value === 1024 * mebibyte ? ['1 GiB'] : []),
    ...(value === day / 24 ? ['an hour'] : []),
    ...(value % day === 0 ? [`${value / day} days`] : []),
  ]
}

test('the page of the doctor has exactly one row for each check', () => {
  const rows = [...read('docs/reference/doctor.md').matchAll(/^- `([a-z-]+)`: /gm)].map(([, id = '']) => id)
  expect(rows.toSorted()).toEqual([...checkIds].toSorted())
})

test('every state of why has a row, with its meaning and what to do', () => {
  const source = read('packages/core/src/health/why-answer.ts')
  const [, union = ''] = /^export type WhyState =\n([^]*?)\n\n/m.exec(source) ?? []
  const states = [...union.matchAll(/'([\w-]+)'/g)].map(([, state]) => state)
  const rows = [...read('docs/reference/states.md').matchAll(/^\| `([\w-]+)` \| .+ \| .+ \|$/gm)]
  expect(states.length).toBeGreaterThan(10)
  expect(rows.map(([, state]) => state).toSorted()).toEqual(states.toSorted())
})

test('every metric is listed with its names, kind, labels and meaning', () => {
  const rows = Object.values<MetricName>({ ...metricNames, ...brokerMetricNames }).map(
    ({ prometheus, name, kind, labels, meaning }) => {
      const named = labels.map((label) => `\`${label.replaceAll('.', '_')}\``).join(', ')
      return `- \`${prometheus}\`, \`${name}\` (${kind}${named && ` by ${named}`}): ${meaning}`
    },
  )
  expect(read('docs/reference/metrics.md').match(/^- `.+/gm)).toEqual(rows)
})

test('the page about errors says what the sources say', () => {
  expect(read('docs/reference/errors.md'), 'npm run generate -- reference').toBe(errorsPage())
})

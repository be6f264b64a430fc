import { readdirSync, readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { checkIds } from '@inorder/core/doctor'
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
    ...(value % day === 0 ? [`${value / day} days`] : []),
  ]
}

test('the page of the doctor has exactly one row for each check', () => {
  // The section on an inbox repeats some.
  const page = read('docs/reference/doctor.md').replace(/^## The inbox of a consumer[^]*?^## /m, '')
  const rows = [...page.matchAll(/^\| `([a-z-]+)` \| [A-Z]/gm)].map(([, id = '']) => id)
  expect(rows.toSorted()).toEqual([...checkIds].toSorted())
})

test.each(['relay-kafka', 'relay-sqs-fifo', 'relay-rabbitmq', 'relay-redis-streams', 'relay-http'])(
  'the README of %s lists exactly the options of its publisher',
  (name) => {
    const [, section = ''] = read(`packages/${name}/README.md`).split('\n## Options\n')
    const told = [...(section.split('\n## ')[0] ?? '').matchAll(/^\| `(\w+)`/gm)].map(([, option = '']) => option)
    const page = described.find(({ file, title }) => file.includes(`/${name}/`) && title.endsWith('Publisher'))
    if (page === undefined) throw new Error(`${name} is not on the page`)
    expect(told.toSorted()).toEqual(
      optionsOf(page)
        .map(({ name: option }) => option)
        .toSorted(),
    )
  },
)

test('the page about errors says what the sources say', () => {
  expect(read('docs/reference/errors.md'), 'npm run generate -- reference').toBe(errorsPage())
})

test('every error code has a section with its messages', () => {
  const [, union = ''] = /type OutboxErrorCode =([^]*?)\n\n/.exec(read('packages/core/src/contract/errors.ts')) ?? []
  const codes = [...union.matchAll(/'([A-Z_]+)'/g)].map(([, code = '']) => code)
  expect(codes.length).toBeGreaterThan(10)
  const sections = read('docs/reference/errors.md').split('\n## ').slice(1)
  expect(sections.map((section) => section.split('\n', 1)[0]).toSorted()).toEqual(codes.toSorted())
  for (const section of sections) expect(section).toMatch(/\n\n\*\*Messages\.\*\*\n\n- \S/)
})

import { readFile } from 'node:fs/promises'
import { conformanceCases } from '@inorder/conformance'
import { memoryBroker, memoryPublisher } from '@inorder/relay-memory'
import { expect, test } from 'vitest'
import { adapters, brokersPage, conformanceResult } from '../../tools/brokers-page/page.ts'
import { pageFile, readConformance } from '../../tools/brokers-page/results.ts'
import { testedFaults } from '../../tools/brokers-page/tested-faults.ts'

test('the page about brokers is what its generator writes', async () => {
  const page = await readFile(pageFile, 'utf8')
  expect(page, 'npm run generate -- brokers').toBe(brokersPage(await readConformance()))
})

test('the page lists every current case of the conformance suite, and no other', async () => {
  const broker = memoryBroker()
  const names = conformanceCases({ createPublisher: () => memoryPublisher(broker), read: async () => [] }).map(
    ({ name }) => name,
  )
  const { cases } = await readConformance()
  expect(Object.keys(cases).toSorted(), 'npm run generate -- brokers --run').toEqual(names.toSorted())
})

test('each fault outside the campaigns has an existing test of an existing adapter', async () => {
  for (const { fault, tests } of testedFaults)
    for (const [adapter, { path, title }] of Object.entries(tests)) {
      expect(adapters, fault).toContain(adapter)
      expect(await readFile(new URL(`../../${path}`, import.meta.url), 'utf8'), fault).toContain(title)
    }
})

test('the page marks the cases that a publisher skipped and failed', () => {
  const asked = [
    { ancestorTitles: ['x keeps the publish contract', 'with a twist'], title: 'one', status: 'passed' },
    { ancestorTitles: ['x keeps the publish contract with a twist'], title: 'two', status: 'failed' },
    { ancestorTitles: ['x keeps the publish contract'], title: 'one', status: 'passed' },
    { ancestorTitles: ['x keeps the publish contract'], title: 'every case runs', status: 'passed' },
  ]
  const page = brokersPage(conformanceResult({ X: asked }))
  expect(page).toContain('| case | X, with a twist | X | a publisher that fails it |\n')
  expect(page).toContain('\n| one | ✓ | ✓ |  |\n| two | ✗ | – |  |\n')
})

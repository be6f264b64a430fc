import { readFile } from 'node:fs/promises'
import { conformanceCases } from '@inorder/conformance'
import { memoryBroker, memoryPublisher } from '@inorder/relay-memory'
import { expect, test } from 'vitest'
import { adapters, brokersPage, campaignColumns, conformanceResult } from '../../tools/brokers-page/page.ts'
import { pageFile, readCampaigns, readConformance } from '../../tools/brokers-page/results.ts'
import { testedFaults } from '../../tools/brokers-page/tested-faults.ts'

test('the page about brokers matches the saved conformance run and the saved campaigns', async () => {
  const [conformance, campaigns] = await Promise.all([readConformance(), readCampaigns()])
  const page = await readFile(pageFile, 'utf8')
  expect(page, 'npm run generate -- brokers').toBe(brokersPage({ conformance, campaigns }))
})

test('the saved conformance run passed every current case, and no other', async () => {
  const broker = memoryBroker()
  const names = conformanceCases({ createPublisher: () => memoryPublisher(broker), read: async () => [] }).map(
    ({ name }) => name,
  )
  const { publishers, cases } = await readConformance()
  expect(Object.keys(cases).toSorted(), 'npm run generate -- brokers --run').toEqual(names.toSorted())
  expect(Object.entries(cases).filter(([, marks]) => marks.includes('✗'))).toEqual([])
  for (const title of ['in-process', 'Redis Streams', 'Kafka', 'RabbitMQ', 'SQS FIFO', 'webhooks'])
    expect(
      publishers.some((publisher) => publisher.startsWith(title)),
      title,
    ).toBe(true)
})

test('each broker has a saved campaign in which every invariant held, with faults of its own and of its network', async () => {
  const campaigns = await readCampaigns()
  for (const name of Object.keys(campaignColumns)) {
    const kept = campaigns.find(({ campaign }) => campaign === name)
    expect(kept, `npm run campaign -- ${name} --minutes 1 --save`).toMatchObject({ ok: true, lost: 0, outOfOrder: 0 })
    expect(Object.keys(kept?.faults ?? {}).length, name).toBeGreaterThan(3)
  }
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
  const page = brokersPage({
    conformance: conformanceResult({ X: asked }),
    campaigns: [],
  })
  expect(page).toContain('| case | X, with a twist | X | a publisher that fails it |\n')
  expect(page).toContain('\n| one | ✓ | ✓ |  |\n| two | ✗ | – |  |\n')
})

import { readFile } from 'node:fs/promises'
import { conformanceCases } from '@inorder/conformance'
import { memoryBroker, memoryPublisher } from '@inorder/relay-memory'
import { expect, test } from 'vitest'

test('the page about brokers says what each case of the conformance suite prevents, and lists no other case', async () => {
  const broker = memoryBroker()
  const cases = conformanceCases({ createPublisher: () => memoryPublisher(broker), read: async () => [] })
  const page = await readFile(new URL('../../docs/contributing/brokers.md', import.meta.url), 'utf8')
  const table = page.split('\n\n').find((block) => block.startsWith('| Case |')) ?? ''
  const rows = table.split('\n').slice(2)
  const explained = rows.map((row) => /^\| (.+) \| .+ \| .+ \|$/.exec(row)?.[1] ?? row)
  expect(explained.toSorted()).toEqual(cases.map(({ name }) => name).toSorted())
})

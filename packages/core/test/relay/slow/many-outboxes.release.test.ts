import { setTimeout as delay } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { fromPg } from '../../../src/index.ts'
import { aroundStatements } from '../../support/around-statements.ts'
import { manyFixture } from '../../support/many-fixture.ts'

it('the search of relayMany looks into fewer outboxes at a time after its timeout', async () => {
  await using fixture = await manyFixture()
  const schemas = Array.from({ length: 40 }, (_, index) => `tenant_${String(index)}`)
  await fixture.create(...schemas)
  await fixture.insert('tenant_39', 'a')
  // The server needs 150 ms for each outbox of a statement, so a search of all outboxes misses its 5 seconds.
  const client = aroundStatements(fromPg(fixture.pool), async ({ text }, run) => {
    const outboxes = new Set(text.match(/tenant_\d+/g)).size
    await delay(outboxes > 1 ? 150 * outboxes : 0)
    return run()
  })
  await fixture.serve({ outboxes: schemas.map((schema) => ({ client, schema })) })
  await expect.poll(() => fixture.delivered, { timeout: 40_000 }).toEqual(['a'])
})

import { available, startRedis } from '@inorder/harness'
import { describe, test } from 'vitest'
import { exampleFolder } from '../../../tools/example/example-folder.ts'
import { proveBrokerExample } from './prove-broker-example.ts'
import { freshDatabases } from './start-example.ts'

// packed-examples.release.test.ts runs the same proof on every broker.
describe.skipIf(!available('redis', { own: true }))('the example redis-streams', () => {
  test('applies every event once and in order, although one of two consumers is killed', async () => {
    const folder = exampleFolder('redis-streams')
    await using redis = await startRedis()
    const sources = { NODE_OPTIONS: '--conditions=@inorder/source' }
    await proveBrokerExample(folder, { ...sources, ...(await freshDatabases(folder)), REDIS_URL: redis.url })
  })
})

import { expect, it } from 'vitest'
import { playSeeds } from './play-seeds.ts'

// model.release.test.ts plays all seeds, which together reach every limit.
it('relays with small limits keep their promises in six scripts, through a failover', {
  timeout: 300_000,
}, async () => {
  const counts = await playSeeds([1, 2, 3, 4, 5, 6])
  expect([...counts.keys()]).toContain('fail over')
})

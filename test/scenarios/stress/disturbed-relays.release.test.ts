import { createOutbox, fromPg } from '@inorder/core'
import { extractReleasedCore, freshDatabase, type ReleasedCore } from '@inorder/harness'
import pg from 'pg'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { hasReleasedCores, releases } from '../../chaos/released-core.ts'
import { type Core, disturbRelays } from './disturb-relays.ts'

const current: Core = { createOutbox, fromPg }
const hasReleased = hasReleasedCores()
let released: ReleasedCore[] = []
beforeAll(async () => {
  if (hasReleased) released = await Promise.all(releases.map(extractReleasedCore))
})
afterAll(() => Promise.all(released.map(async (core) => core[Symbol.asyncDispose]())))

const kept = { lost: [], outOfOrder: [], phantoms: [] }

async function disturb(cores: readonly Core[], crashes: boolean): ReturnType<typeof disturbRelays> {
  const url = await freshDatabase()
  const pool = new pg.Pool({ connectionString: url, max: 4 })
  await createOutbox({ client: fromPg(pool) }).migrate()
  await pool.end()
  const seed = Math.floor(Math.random() * 1e9)
  console.log(`seed ${String(seed)}`)
  return disturbRelays({ url, seed, ms: 4000, cores, crashes })
}

test('relays that are killed and lose connections lose no event and keep every key in order', async () => {
  expect(await disturb([current], true)).toMatchObject(kept)
})

test('relays that hand over slots deliver every event once and keep every key in order', async () => {
  expect(await disturb([current], false)).toMatchObject({ ...kept, duplicates: [] })
})

test.skipIf(!hasReleased)(
  'released relays and new ones share slots, lose no event and keep every key in order',
  async () => {
    const releasedCores = await Promise.all(released.map(({ entry }) => import(entry) as Promise<Core>))
    expect(await disturb([current, ...releasedCores], true)).toMatchObject(kept)
  },
)

import { join } from 'node:path'
import { fromPg } from '@inorder/core'
import { diagnose } from '@inorder/core/doctor'
import { available, createRandom, freshDatabase, runCommand, startPostgres } from '@inorder/harness'
import { canStartBroker, startBroker } from '@inorder/harness-brokers'
import { expect, test } from 'vitest'
import { ConsumerFixture } from '../../chaos/damage/consumer-fixture.ts'
import { fanOut } from '../../chaos/damage/fan-out.ts'
import { followAdvice } from '../../chaos/damage/follow-advice.ts'
import { forThisTest, poolFor, ShopFixture } from '../../chaos/damage/shop-fixture.ts'

test.skipIf(!available('pg_dump') || !available('postgres-14') || !canStartBroker('redis'))(
  'a consumer that is restored from a dump to a new server reads its gap without a repair',
  { timeout: 300_000 },
  async () => {
    const route = fanOut(forThisTest(await startBroker('redis', { destinations: ['orders'], durable: false })))
    const shop = await new ShopFixture(createRandom(1)).start(await freshDatabase(), route)
    // pg_dump refuses a server that is newer than itself, and its output may not suit a server that is older.
    const original = forThisTest(await startPostgres({ major: 14 }))
    const replacement = forThisTest(await startPostgres())
    const url = await original.createDatabase('billing')
    const billing = await new ConsumerFixture(shop, { name: 'billing', url, route, types: ['order.changed'] }).deploy()
    await shop.publish(10)
    await billing.settle()
    const dump = join(original.folder, 'billing.dump')
    await runCommand('pg_dump', ['--format=custom', `--file=${dump}`, url])
    await shop.publish(20)
    await billing.settle()
    await billing.stop()
    await shop.publish(20)

    const restored = await replacement.createDatabase('billing')
    await runCommand('pg_restore', [`--dbname=${restored}`, dump])
    const { findings } = await diagnose({ client: fromPg(poolFor(restored)), schema: 'inbox_billing' })
    expect(findings.filter(({ id }) => id === 'schema-drift')).toMatchObject([{ severity: 'ok' }])
    await billing.deploy({ url: restored, acceptsGaps: true })

    await billing.expectEveryStepOnceAndInOrder()
    expect(await followAdvice(shop, billing), 'what the tools still asked for').toEqual([])
  },
)

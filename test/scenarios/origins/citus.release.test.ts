import { available, citusAvailable, startCitus } from '@inorder/harness'
import { expect, test } from 'vitest'
import { shopAndLedger } from './ledger-fixture.ts'

test.skipIf(!citusAvailable() || !available('redis'))(
  'on Citus a late consumer gets its past from a repair and the option startAt',
  async () => {
    await using disposal = new AsyncDisposableStack()
    const { coordinator } = disposal.use(await startCitus())
    const fixture = await shopAndLedger(disposal, coordinator.url(), coordinator.url())
    const { pay, cli, startConsumer } = fixture
    await coordinator.query(
      "select create_distributed_table('accounts', 'id'), create_distributed_table('balances', 'id')",
    )
    await fixture.startRelay()
    await fixture.payAndForget()
    const waiting = await startConsumer()
    await pay()
    await fixture.ledgerWaits()

    expect(await cli('repair', '--topic', 'accounts', '--published-from', '2020-01-01', '--yes')).toMatchObject({
      code: 0,
    })
    await waiting.stop()
    await startConsumer({ startAt: 'oldest' })
    await pay()
    await fixture.ledgerIsRight()
  },
)

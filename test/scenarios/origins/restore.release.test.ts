import { available, takeBaseBackup } from '@inorder/harness'
import { describe, expect, test } from 'vitest'
import { fromTheTable, onTwoServers } from './ledger-fixture.ts'

describe.skipIf(!available('redis'))('after a restore', () => {
  test('of an outbox to before its first sending, the events that a backfill has replaced are held instead of applied again', async () => {
    await using disposal = new AsyncDisposableStack()
    const fixture = await onTwoServers(disposal)
    const { shop, ledger, pay, backfill, ledgerIsRight } = fixture
    await pay()
    const backup = disposal.use(await takeBaseBackup(fixture.shopServer))
    const relay = await fixture.startRelay()
    await fixture.forget()
    await fixture.startConsumer()
    await backfill(...fromTheTable)
    await ledgerIsRight()
    await relay.stop()

    await shop.moveTo(disposal.use(await backup.restore()))
    await fixture.startRelay()
    const held = "select from inbox_ledger.events where status = 'held'"
    await expect.poll(async () => (await ledger.pool.query(held)).rowCount).toBe(3)
    await ledgerIsRight()
    await pay()
    const { stderr } = await fixture.cli('backfill', '--topic', 'accounts', '--yes', ...fromTheTable)
    await backfill(...fromTheTable, '--replaces', /--replaces (\d+@\d+)/.exec(stderr)?.[1] ?? stderr)
    await ledgerIsRight()
  })

  test.each([
    ['its first message', 'a repair is enough', false],
    ['its backfill', 'the consumer waits again', true],
  ])('of an inbox to before %s, %s', async (_, __, isLate) => {
    await using disposal = new AsyncDisposableStack()
    const fixture = await onTwoServers(disposal)
    const { ledger, pay, cli, backfill, ledgerIsRight } = fixture
    await fixture.startRelay()
    if (isLate) await fixture.payAndForget()
    const consumer = await fixture.startConsumer()
    const backup = disposal.use(await takeBaseBackup(fixture.ledgerServer))
    await pay()
    if (isLate) await fixture.ledgerWaits().then(() => backfill())
    await ledgerIsRight()
    await consumer.stop()
    await fixture.forget()

    await ledger.moveTo(disposal.use(await backup.restore()))
    expect(await cli('repair', '--topic', 'accounts', '--yes')).toMatchObject({ code: 0 })
    await fixture.startConsumer()
    await pay()
    if (isLate) await fixture.ledgerWaits().then(() => backfill())
    await ledgerIsRight()
  })
})

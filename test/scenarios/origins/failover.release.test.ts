import { available, type PostgresServer, startProxy, startStandby } from '@inorder/harness'
import { describe, expect, test } from 'vitest'
import { onTwoServers } from './ledger-fixture.ts'

/** Starts a standby that gets no further commit. The returned function kills the primary, and promotes the standby. */
async function lagBehind(disposal: AsyncDisposableStack, primary: PostgresServer) {
  const network = disposal.use(await startProxy(primary.port))
  const standby = disposal.use(await startStandby(primary, { via: network.port }))
  network.freeze()
  return async (): Promise<PostgresServer> => {
    await primary.kill()
    network.reset()
    await standby.promote()
    return standby
  }
}

describe.skipIf(!available('redis'))('after a failover that loses commits', () => {
  test('a running relay lets its topic begin again, and the consumer applies each event once', async () => {
    await using disposal = new AsyncDisposableStack()
    const { shop, shopServer, pay, startRelay, startConsumer, ledgerIsRight, reasons } = await onTwoServers(disposal)
    await startConsumer()
    await pay()
    const failOver = await lagBehind(disposal, shopServer)
    await startRelay()
    await ledgerIsRight()

    await shop.moveTo(await failOver())
    await pay()
    await ledgerIsRight()
    expect(await reasons()).toEqual(['was there', 'was there'])
  })

  test('a running replica waits again if its inbox has lost the backfill', async () => {
    await using disposal = new AsyncDisposableStack()
    const fixture = await onTwoServers(disposal)
    const { ledger, ledgerServer, pay, backfill, ledgerIsRight, ledgerWaits } = fixture
    await fixture.startRelay()
    await fixture.payAndForget()
    await fixture.startConsumer()
    const failOver = await lagBehind(disposal, ledgerServer)
    await pay()
    await ledgerWaits()
    await backfill()
    await ledgerIsRight()

    await ledger.moveTo(await failOver())
    await pay()
    await ledgerWaits()
    expect(await ledger.rows()).toEqual([])
    await backfill()
    await ledgerIsRight()
  })
})

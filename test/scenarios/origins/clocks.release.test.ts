import { available, freshDatabase } from '@inorder/harness'
import { describe, expect, test } from 'vitest'
import { shopAndLedger } from './ledger-fixture.ts'

/** Shifts the two times of the shop's database that its messages carry. */
async function withShopClock(disposal: AsyncDisposableStack, shift: string) {
  const fixture = await shopAndLedger(disposal, await freshDatabase(), await freshDatabase())
  await fixture.shop.pool.query(`
    create function shift() returns trigger language plpgsql as $$ begin new.created_at = new.created_at + interval '${shift}'; return new; end $$;
    create trigger shift before insert on outbox.events for each row execute function shift();
    alter table outbox.beginnings alter began_at set default clock_timestamp() + interval '${shift}'`)
  await fixture.startRelay()
  return fixture
}

describe.skipIf(!available('redis')).each(['10 minutes', '-10 minutes'])(
  "if the producer's clock differs by %s",
  (shift) => {
    test('a consumer that was there handles its topic', async () => {
      await using disposal = new AsyncDisposableStack()
      const { startConsumer, pay, ledgerIsRight } = await withShopClock(disposal, shift)
      await startConsumer()
      await pay()
      await ledgerIsRight()
    })

    test('a late consumer waits', async () => {
      await using disposal = new AsyncDisposableStack()
      const { shop, ledger, payAndForget, startConsumer, pay, ledgerWaits } = await withShopClock(disposal, shift)
      await shop.pool.query(
        "insert into outbox.beginnings select 'accounts', 1, now() + $1::interval - interval '1 minute'",
        [shift],
      )
      await payAndForget()
      await startConsumer()
      await pay()
      await ledgerWaits()
      expect(await ledger.rows()).toEqual([])
    })
  },
)

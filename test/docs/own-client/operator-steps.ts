import { expect } from 'vitest'
import { patiently, type Shop } from './shop-fixture.ts'

/** Runs a block of the page's commands, and returns what they have printed. */
export async function runAsPrinted(shop: Shop, block: string | undefined, since = new Date()): Promise<string> {
  let printed = ''
  for (const command of String(block).trim().split('\n')) {
    const words = command.replace('"$LOST_SINCE"', since.toISOString()).split(' ').slice(2)
    const { how, stdout, stderr } = await shop.inorder(...words, '--yes').end
    expect(how, stderr).toBe(0)
    printed += stdout
  }
  return printed
}

/** Takes the place of the page's wait of a minute. A relay sees a pause within 5 seconds, even if it cannot poll. */
export async function untilRelayRests({ orders }: Shop): Promise<void> {
  const resting = `select from outbox.relays, outbox.holds
    where state->>'eventsInFlight' = '0' and to_timestamp((state->>'atMs')::float8 / 1000) > held_at + interval '5 s'`
  await expect.poll(async () => (await orders.query(resting)).rowCount, patiently).toBe(1)
}

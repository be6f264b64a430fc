import type { Outbox, PgClient, PgPool, Publisher, Relay } from '@inorder/core'

type Shop = Outbox<PgClient, PgPool | PgClient>

export function gentleRelay(outbox: Shop, publisher: Publisher): Relay {
  // The billing service takes 50 events a second. Other topics have no limit.
  const relay = outbox.relay({ publisher, maxPerSecond: { bills: 50 } })
  return relay
}

import { startChild } from '@inorder/harness'
import type { PublishReply, PublishRequest } from '../../../packages/cli/src/demo/remote-publisher.ts'
import type { CampaignBroker } from '../broker.ts'
import { bundle } from '../bundle.ts'
import type { Fixture } from '../fixture.ts'
import type { SlowTurnsOrder } from '../slow-turns.ts'

export interface PlainLoopOrders {
  readonly name: string
  readonly databaseUrl: string
}

/** The statement that ends a round. It needs an answer, a commit and a turn, so its duration shows every slowness. */
export interface Update {
  /** In microseconds since 1970. */
  readonly sentAt: bigint
  readonly answeredAt: bigint
}

export type ToPlainLoop = PublishReply | SlowTurnsOrder
export type FromPlainLoop = PublishRequest | { readonly kind: 'started' } | ({ readonly kind: 'updated' } & Update)

/** The process that the relays are compared with. It has its own table, and its own broker or destination. */
export interface PlainLoop extends AsyncDisposable {
  readonly updates: readonly Update[]
  slowTurns(ms: number): void
}

/** The trigger runs in the writer's transaction, so both sides see the same events at the same moment. */
const setupSql = `
create table chaos.plain_events (
  id bigint primary key, event_id uuid not null, topic text not null, key text, payload bytea, is_published boolean not null default false);
create index on chaos.plain_events (id) where not is_published;
create function chaos.copy_event() returns trigger language plpgsql as $$
begin
  insert into chaos.plain_events values (new.id, new.event_id, new.topic, new.key, new.payload);
  return null;
end $$;
create trigger copy_event after insert on outbox.events for each row execute function chaos.copy_event();`

/** Resolves when the loop runs. It reaches the database in the same way as the relays. */
export async function startPlainLoop(
  { db, databaseUrl, unexpected }: Fixture,
  broker: Pick<CampaignBroker, 'publish'>,
): Promise<PlainLoop> {
  await db.query(setupSql)
  const program = await bundle(new URL('./plain-loop-process.ts', import.meta.url))
  const updates: Update[] = []
  const orders: PlainLoopOrders = { name: 'plain-loop', databaseUrl }
  const child = startChild<ToPlainLoop>(program, orders, (message) => {
    const news = message as FromPlainLoop
    if (news.kind === 'publish') void broker.publish(news).then((reply) => child.send(reply))
    else if (news.kind === 'updated') updates.push(news)
  })
  await child.started
  return {
    updates,
    slowTurns: (ms) => child.send({ kind: 'slow-turns', ms }),
    async [Symbol.asyncDispose]() {
      child.kill()
      const how = await child.ended
      if (how !== 'SIGKILL') unexpected.push(`the plain loop ended with ${how}`)
    },
  }
}

import { startProxy, until } from '@inorder/harness'
import type { CampaignAddress, CampaignBroker } from '../broker.ts'
import type { Arrival } from '../duplicates.ts'
import { readEventStates } from '../event-states.ts'
import type { Evidence } from '../evidence.ts'
import { wallTime } from '../faults.ts'
import type { Fixture } from '../fixture.ts'
import type { Program } from '../program.ts'
import { runComparison, standstillMs } from '../slow/comparison.ts'
import type { Deliveries, Delivery } from '../slow/judge.ts'
import { startPlainLoop } from '../slow/plain-loop.ts'
import { lasting } from '../tempo.ts'
import { installSwitch, type Outage } from './outages.ts'
import { type PlainClient, plainClientAt, plainDestination } from './plain-clients.ts'
import { startReplicas } from './replicas.ts'

export interface FlappingCase {
  readonly name: string
  /** Whose way to the broker comes and goes. */
  readonly side: 'relay' | 'consumer'
  readonly broker: 'redis' | 'kafka' | 'rabbitmq' | 'sqs' | 'webhook'
  readonly outage: Outage
  /** The outage comes and goes for at least this long. */
  readonly ms: number
  readonly seed: number
}

export interface FlappingRun {
  readonly evidence: Evidence
  readonly progress: Deliveries
}

/** What Inorder and the plain code have delivered so far. */
interface Sides {
  readonly byInorder: () => Promise<Delivery[]>
  readonly byPlainCode: readonly Delivery[]
}

/** After an error, the plain consumer waits as long as an adapter does at most. */
const reconnectMs = 500

/** Runs one case with its own servers, and cleans up. */
export async function runFlappingCase(plan: FlappingCase, program: Program): Promise<FlappingRun> {
  const { name, side, broker, outage, ms, seed } = plan
  // A real broker has no lane of total order.
  const fixture = { relays: 1, broker, topics: 1, total: 0 }
  const { evidence, observed } = await runComparison(
    { name: `flapping-${name}`, about: outage.about, fixture, ms, seed },
    (opened) => observe(opened, plan, program.signal),
    program,
  )
  const progress = { ...observed, bookings: [...evidence.bookings.values()] }
  // For a consumer, the usual promises hold for its effects, and the queue is empty.
  return { evidence: side === 'relay' ? evidence : { ...evidence, arrivals: observed.byRelays as Arrival[] }, progress }
}

async function observe(
  fixture: Fixture,
  { side, outage, ms }: FlappingCase,
  signal: AbortSignal,
): Promise<Omit<Deliveries, 'bookings'>> {
  const { broker, db, faults, say } = fixture
  const { address, network } = broker
  if (address === undefined || network === undefined) throw new Error('This broker is not behind a proxy.')
  await using open = new AsyncDisposableStack()
  await broker.real?.create([plainDestination])
  const proxy = side === 'relay' ? network.proxy : open.use(await startProxy(network.port))
  const outageSwitch = open.use(await installSwitch(outage, proxy, network.port))
  const { byInorder, byPlainCode } = await (side === 'relay' ? besideRelay : besideConsumer)(
    open,
    fixture,
    address,
    proxy.port,
  )

  /** Resolves with false if a side has still not delivered all committed events after a minute. */
  async function catchUp(): Promise<boolean> {
    const idsOf = async (table: string): Promise<string[]> =>
      (await db.query<{ id: string }>(`select event_id id from ${table}`)).rows.map(({ id }) => id)
    const [ofInorder, ofPlainCode] = [await idsOf('outbox.events'), await idsOf('chaos.plain_events')]
    const check = async (): Promise<void> => {
      if (!hasAll(await byInorder(), ofInorder) || !hasAll(byPlainCode, ofPlainCode))
        throw new Error('Events are waiting.')
    }
    const giveUp = (): Error | undefined => signal.reason as Error | undefined
    return until(check, { timeoutMs: standstillMs, everyMs: 250, giveUp }).then(
      () => true,
      () => false,
    )
  }

  await fixture.writers.written(fixture.writers.ledger.committed + 20)
  if (!(await catchUp())) throw new Error('Not all events were delivered before the outage began.')
  say(outage.about)
  const from = wallTime()
  for (let left = ms; left > 0; left -= outage.downMs + outage.upMs) {
    const over = faults.begin(outage.about)
    outageSwitch.turn('down')
    await lasting(outage.downMs, signal)
    outageSwitch.turn('up')
    over()
    await lasting(outage.upMs, signal)
    signal.throwIfAborted()
  }
  const endedAt = wallTime()
  say('the last outage has ended')
  await fixture.writers.stop()
  // The judge reports the events that are missing after this wait.
  await catchUp()
  return { from, until: endedAt, byRelays: await byInorder(), byPlainLoop: byPlainCode }
}

function hasAll(deliveries: readonly Delivery[], ids: readonly string[]): boolean {
  const delivered = new Set(deliveries.map(({ eventId }) => eventId))
  return ids.every((id) => delivered.has(id))
}

/** Not every broker records when a message has arrived. So each side has delivered an event once it knows that the broker has it. */
async function besideRelay(
  open: AsyncDisposableStack,
  fixture: Fixture,
  address: CampaignAddress,
  port: number,
): Promise<Sides> {
  const byPlainCode: Delivery[] = []
  const sender = open.use(plainClientAt(address, port))
  const note = (eventId: string): void => void byPlainCode.push({ eventId, at: wallTime() })
  open.use(await startPlainLoop(fixture, brokerOf(sender, note)))
  return {
    byPlainCode,
    byInorder: async () =>
      (await readEventStates(fixture.db)).flatMap(({ eventId, publishedAt: at }) =>
        at === undefined ? [] : { eventId, at },
      ),
  }
}

/** The relay and the plain loop have a way to the broker that always works. */
async function besideConsumer(
  open: AsyncDisposableStack,
  fixture: Fixture,
  address: CampaignAddress,
  port: number,
): Promise<Sides> {
  const { real } = fixture.broker
  if (real === undefined) throw new Error('A webhook has no consumer.')
  const sender = open.use(plainClientAt(address, real.server.port))
  open.use(await startPlainLoop(fixture, brokerOf(sender)))

  const byPlainCode: Delivery[] = []
  const receiver = open.use(plainClientAt(address, port))
  const stopped = new AbortController()
  open.defer(() => Promise.resolve().then(() => stopped.abort()))
  async function keepReceiving(): Promise<void> {
    while (!stopped.signal.aborted)
      await receiver
        .receive((eventId) => byPlainCode.push({ eventId, at: wallTime() }))
        .catch(() => lasting(reconnectMs, stopped.signal))
  }
  for (let loop = 0; loop < (receiver.loops ?? 1); loop++) void keepReceiving()
  const databaseUrl = await fixture.postgres.createDatabase('consumer')
  return { byPlainCode, byInorder: await startReplicas(open, { databaseUrl, address: real.address, port }) }
}

function brokerOf(client: PlainClient, onAccepted?: (eventId: string) => void): Pick<CampaignBroker, 'publish'> {
  return {
    async publish({ call, run }) {
      const ids = run.map(({ eventId }) => eventId)
      const isAccepted = await client.send(ids).then(
        () => true,
        () => false,
      )
      if (isAccepted) for (const id of ids) onAccepted?.(id)
      return { kind: 'published', call, result: { acknowledged: isAccepted ? ids.length : 0 } }
    },
  }
}

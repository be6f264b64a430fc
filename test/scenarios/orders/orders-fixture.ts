import { once } from 'node:events'
import { guardProcess, type PostgresServer, releaseProcess, startPostgres, until } from '@inorder/harness'
import { type Broker, startBroker } from '@inorder/harness-brokers'
import pg from 'pg'
import { type Child, startChild } from '../../../examples/orders/src/children.ts'
import { closePools, type Pools, type Service } from '../../../examples/orders/src/database.ts'
import type { NewOrder } from '../../../examples/orders/src/events.ts'
import { prove, type Proof } from '../../../examples/orders/src/figures.ts'
import type { Account } from './account.ts'

/** The values of the example's option `--broker`, each with the broker that it needs. */
export const ordersBrokers = { redis: 'redis', kafka: 'kafka', rabbitmq: 'rabbitmq', sqs: 'sns' } as const
export type OrdersBroker = keyof typeof ordersBrokers

const patienceMs = 60_000
/** Routine lines. Each process shows only the first few. */
const routine = /^(processed|the broker has) /
const routineShown = 10

export type PartName = 'api' | 'relay' | 'billing' | 'notifications' | 'watch'

/** One process of the system. */
export interface Part {
  /** Every line of it so far. */
  readonly said: readonly string[]
  /** Resolves with the first matching line of its output, even an earlier one. */
  heard(pattern: RegExp): Promise<RegExpExecArray>
  /** SIGKILL. Resolves when nothing of it runs. */
  kill(): Promise<void>
  /** Freezes it without notice. */
  pause(): void
  resume(): void
}

export interface Answer {
  readonly status: number
  readonly body: unknown
}

/** The orders system on private servers, and the actions of a scenario. */
export interface OrdersFixture {
  readonly account: Account
  /** The database of the Orders API. */
  readonly pool: pg.Pool
  readonly pools: Pools
  readonly postgres: PostgresServer
  readonly broker: Broker
  /** Starts a process of the system and resolves when it is ready. `title` distinguishes several of one kind. */
  start(name: PartName, title?: string): Promise<Part>
  /** Runs a program of the system to its end and resolves with whether it ended well. */
  run(name: 'set-up' | 'requeue', args: readonly string[]): Promise<boolean>
  post(path: string, body: unknown, idempotencyKey?: string): Promise<Answer>
  /** The first column of the first row, by default in the database of the Orders API. */
  value<T>(sql: string, values?: readonly unknown[], service?: Service): Promise<T>
  /** Resolves with the first answer that fits, and rejects with what was seen last when the time is up. */
  until<T>(look: () => Promise<T>, fits: (seen: T) => boolean, what: string): Promise<T>
  /** What Billing and Notifications did, held against the orders; waits until they have all of it. */
  proof(): Promise<Proof>
}

export const order: NewOrder = {
  customer: 'customer@example.com',
  lines: [{ sku: 'book', quantity: 2, unitCents: 1250 }],
}

/** Starts the system, runs a scenario, and always cleans up. */
export async function withOrdersFixture<T>(
  brokerName: OrdersBroker,
  account: Account,
  play: (fixture: OrdersFixture) => Promise<T>,
): Promise<T> {
  account.say(`starting a private PostgreSQL and ${brokerName}`)
  // Stores the time of each commit.
  await using postgres = await startPostgres({ settings: { track_commit_timestamp: 'on' } })
  // The scenario poison-payload needs a broker that refuses more than a megabyte.
  const rabbitMqSettings = { max_message_size: '1048576' }
  await using broker = await startBroker(ordersBrokers[brokerName], { rabbitMqSettings })
  const urls = {
    DATABASE_URL: await postgres.createDatabase('orders'),
    BILLING_DATABASE_URL: await postgres.createDatabase('billing'),
    NOTIFICATIONS_DATABASE_URL: await postgres.createDatabase('notifications'),
  }
  const pools = {
    orders: openPool(urls.DATABASE_URL),
    billing: openPool(urls.BILLING_DATABASE_URL),
    notifications: openPool(urls.NOTIFICATIONS_DATABASE_URL),
  }
  const children = new Set<Child>()
  const env = { ...process.env, ...broker.variables, ...urls, PORT: '0' }
  const toBroker = ['--broker', brokerName]
  let apiUrl = ''

  function spawn(name: string, title: string, args: readonly string[], said: string[] = []): Child {
    const say = (_: string, line: string): void => {
      said.push(line)
      if (!routine.test(line) || said.filter((each) => routine.test(each)).length <= routineShown)
        account.say(`${title.padEnd(13)} ${line}`)
    }
    const child = startChild(name, args, say, env)
    // A frozen child would not notice that this process has ended.
    if (child.pid !== undefined) guardProcess(child.pid, 'SIGKILL')
    children.add(child)
    const forget = (): void => {
      children.delete(child)
      if (child.pid !== undefined) releaseProcess(child.pid)
    }
    // Also after an unexpected end: its pid may soon belong to another process.
    child.endedWell.then(forget, forget)
    return child
  }

  const fixture: OrdersFixture = {
    account,
    pool: pools.orders,
    pools,
    postgres,
    broker,
    async start(name, title = name) {
      const said: string[] = []
      const child = spawn(name, title, toBroker, said)
      await within(child.heard(/^ready$/), `${title} to be ready`)
      if (name === 'api') [, apiUrl = ''] = await child.heard(/^listens on (.*)$/)
      return {
        said,
        heard: (pattern) => within(child.heard(pattern), `${title} to say ${String(pattern)}`),
        async kill() {
          child.signal('SIGKILL')
          await child.endedWell
        },
        pause: () => child.signal('SIGSTOP'),
        resume: () => child.signal('SIGCONT'),
      }
    },
    async run(name, args) {
      return spawn(name, name, args).endedWell
    },
    async post(path, body, idempotencyKey) {
      const key: Record<string, string> = idempotencyKey === undefined ? {} : { 'idempotency-key': idempotencyKey }
      const answer = await fetch(`${apiUrl}${path}`, {
        method: 'POST',
        headers: { 'content-type': 'application/json', ...key },
        body: JSON.stringify(body),
      })
      return { status: answer.status, body: await answer.json() }
    },
    async value<T>(sql: string, values: readonly unknown[] = [], service: Service = 'orders') {
      const { rows } = await pools[service].query<[T]>({ text: sql, values: [...values], rowMode: 'array' })
      if (rows[0] === undefined) throw new Error(`no row: ${sql}`)
      return rows[0][0]
    },
    until: (look, fits, what) =>
      until(
        async () => {
          const seen = await look()
          if (!fits(seen)) throw new Error(`${what} did not come; seen last: ${JSON.stringify(seen)}`)
          return seen
        },
        { timeoutMs: patienceMs },
      ),
    proof: () =>
      fixture.until(
        () => prove(pools),
        ({ missing }) => missing === 0,
        'every effect',
      ),
  }

  try {
    if (!(await fixture.run('set-up', toBroker))) throw new Error('The set-up failed.')
    return await play(fixture)
  } finally {
    const left = [...children]
    for (const child of left) child.signal('SIGKILL')
    await Promise.all(left.map((child) => child.endedWell))
    await closePools(pools)
  }
}

function openPool(connectionString: string): pg.Pool {
  return new pg.Pool({ connectionString, max: 4, application_name: 'scenario' }).on('error', () => undefined)
}

async function within<T>(promise: Promise<T>, what: string): Promise<T> {
  const timeout = AbortSignal.timeout(patienceMs)
  const late = once(timeout, 'abort').then((): never => {
    throw new Error(`Waited ${patienceMs} ms for ${what}.`)
  })
  late.catch(() => undefined)
  return Promise.race([promise, late])
}

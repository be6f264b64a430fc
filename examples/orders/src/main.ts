import { once } from 'node:events'
import { setTimeout as delay } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import { chosenName } from './brokers/choose.ts'
import { type Child, ChildEnded, startChild } from './children.ts'
import { contract } from './contract.ts'
import { placeOrders } from './customers.ts'
import { closePools, openPools } from './database.ts'
import { p99Ms, type Proof, prove } from './figures.ts'
import { oneLine } from './settings.ts'

const arriveWithinMs = 60_000
const routine = /^(processed|the broker has) /

/** Starts the whole system, orders something, and resolves with whether everything arrived as promised. */
async function run(): Promise<boolean> {
  const { values } = parseArgs({
    options: {
      broker: { type: 'string' },
      orders: { type: 'string', default: '200' },
      stay: { type: 'boolean', default: false },
    },
  })
  const orders = Number(values.orders)
  if (!Number.isInteger(orders) || orders < 1)
    throw new Error(`--orders must be a number from 1 on, not '${values.orders}'.`)
  const args = ['--broker', chosenName()]
  const children: Child[] = []
  const pools = await openPools('main')
  try {
    // A process reports a missing server itself.
    if (!(await startChild('set-up', args, say).endedWell)) return false
    // Start this one first, because its port may be in use.
    const api = startChild('api', args, say)
    children.push(api)
    const [, url = ''] = await api.heard(/^listens on (.*)$/)
    for (const name of ['relay', 'billing', 'notifications', 'watch']) children.push(startChild(name, args, say))
    const failed = Promise.race(children.map((child) => child.failed))
    await Promise.race([failed, Promise.all(children.map((child) => child.heard(/^ready$/)))])
    const before = await prove(pools)
    await Promise.race([failed, placeOrders(url, orders)])
    const proof = await Promise.race([failed, arrival(() => prove(pools))])
    const lag = await p99Ms(pools.orders, 5)
    const placed = { orders: proof.orders - before.orders, events: proof.events - before.events }
    console.table([{ ...placed, missing: proof.missing, 'out of order': proof.outOfOrder, doubled: proof.doubled }])
    console.log(
      `p99 from commit to acknowledgement: ${lag?.toFixed(0) ?? 'unknown'} ms, the limit is ${contract.p99Ms} ms.`,
    )
    const proven = placed.orders >= orders && proof.missing + proof.outOfOrder + proof.doubled === 0
    console.log(
      proven
        ? 'Proven: every order is billed once, and every customer notified once, in order.'
        : 'NOT proven, see above.',
    )
    if (values.stay) {
      console.log(`The API stays at ${url}. Stop it with Ctrl-C.`)
      await Promise.race([failed, once(process, 'SIGINT'), once(process, 'SIGTERM')])
    }
    return proven
  } finally {
    await Promise.all(children.map((child) => child.stop()))
    await closePools(pools)
  }
}

/** The proof, repeated until no event is missing or the time is up. */
async function arrival(look: () => Promise<Proof>): Promise<Proof> {
  const deadline = performance.now() + arriveWithinMs
  for (;;) {
    const proof = await look()
    if (proof.missing === 0 || performance.now() > deadline) return proof
    await delay(100)
  }
}

const said = new Map<string, number>()

/** Shows only the first three routine lines of each process. */
function say(name: string, line: string): void {
  if (routine.test(line)) {
    const times = (said.get(name) ?? 0) + 1
    said.set(name, times)
    if (times > 3) return
  }
  console.log(`${name.padEnd(13)} ${line}`)
}

try {
  process.exitCode = (await run()) ? 0 : 1
} catch (error) {
  // A process that could not start has reported why.
  if (!(error instanceof ChildEnded)) console.error(oneLine(error))
  process.exit(1)
}

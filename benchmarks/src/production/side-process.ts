import { liveWithParent, readOrders, tellParent } from '@inorder/harness'
import { startTelemetrySdk } from '../pipeline/telemetry-sdk.ts'
import { warmPool } from '../pipeline/turn.ts'
import { median } from '../statistics.ts'
import * as byHand from './by-hand.ts'
import { openLibrary } from './libraries.ts'
import { simulateNetwork } from './network.ts'
import type { Orders, Question, Usage } from './orders.ts'
import { writeLoad } from './traffic.ts'
import * as withInorder from './with-inorder.ts'

// This process is the producer or the consumer of one variant. A producer also runs the relay.

liveWithParent()
const orders = readOrders() as Orders
let counts = { roundTrips: 0, connections: 0 }
let cpuBefore = process.cpuUsage()

startTelemetrySdk()
let connectionsInUse = (): number => 0
simulateNetwork(orders.url, () => {
  counts.roundTrips += 1
  counts.connections = Math.max(counts.connections, connectionsInUse())
})
const pool = await warmPool(orders.url, 16)
connectionsInUse = () => pool.totalCount - pool.idleCount
const roundTripMs = await timeRoundTrip()

const library = await openLibrary(orders.setup, pool)
const isByHand = orders.variant === 'by hand' || orders.variant.startsWith('kafkajs')
const startProducer = isByHand ? byHand.startProducer : withInorder.startProducer
const startConsumer = isByHand ? byHand.startConsumer : withInorder.startConsumer
const commit = orders.role === 'producer' ? await startProducer(library, orders) : undefined
if (orders.role === 'consumer') await startConsumer(library, orders)

process.on('message', (question: Question) => void answer(question).then(tellParent))
await tellParent({ kind: 'started' })

async function answer(question: Question): Promise<Usage> {
  if (question.kind === 'reset') {
    counts = { roundTrips: 0, connections: 0 }
    cpuBefore = process.cpuUsage()
  }
  if (question.kind === 'write') {
    if (commit === undefined) throw new TypeError('Only a producer can write events.')
    await writeLoad(question.load, commit)
  }
  const { user, system } = process.cpuUsage(cpuBefore)
  return { ...counts, cpuMs: (user + system) / 1000, roundTripMs }
}

async function timeRoundTrip(): Promise<number> {
  const times: number[] = []
  while (times.length < 50) {
    const began = performance.now()
    await pool.query('select')
    times.push(performance.now() - began)
  }
  return median(times)
}

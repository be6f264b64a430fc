import { setTimeout as pause } from 'node:timers/promises'
import pg from 'pg'
import { serverCpuSeconds } from '../peers/server-cost.ts'
import { simulateNetwork } from '../production/network.ts'
import type { Measured, Turn } from './orders.ts'

const sample = JSON.stringify(
  Array.from({ length: 60 }, (_, id) => ({ id, key: `key-${id}`, share: id / 7, tags: ['a', 'b'] })),
)

/** The first pass warms the caches. */
function probeMicros(): number {
  JSON.stringify(JSON.parse(sample))
  const began = performance.now()
  JSON.stringify(JSON.parse(sample))
  return (performance.now() - began) * 1000
}

function usedMegabytes(): number {
  // The buffers that a collection finds are freed in the background. The second collection waits for that.
  globalThis.gc?.()
  globalThis.gc?.()
  const { heapUsed, arrayBuffers } = process.memoryUsage()
  return (heapUsed + arrayBuffers) / 1e6
}

let roundTrips = 0

/** The delay applies only to connections that are opened later, so a process calls this before its first task. */
export const simulateNetworkOnce = kept(({ url }) => simulateNetwork(url, () => (roundTrips += 1)))

export async function measured(
  { events, postgresPid, samplesMemory }: Turn,
  work: () => Promise<unknown>,
): Promise<Measured> {
  const serverBefore = await serverCpuSeconds(postgresPid)
  const probes = [probeMicros()]
  const probing = setInterval(() => probes.push(probeMicros()), 20)
  const megabytes = [samplesMemory ? usedMegabytes() : 0]
  const sampling = samplesMemory && setInterval(() => megabytes.push(usedMegabytes()), 500)
  roundTrips = 0
  const [cpu, began] = [process.cpuUsage(), performance.now()]
  await work().finally(() => [probing, sampling].forEach(clearInterval))
  const [ms, { user, system }] = [performance.now() - began, process.cpuUsage(cpu)]
  // The longest ones lost their core to another process.
  const kept = probes.toSorted((one, other) => one - other).slice(0, Math.ceil(probes.length * 0.9))
  return {
    rate: (events * 1000) / ms,
    node: (user + system) / events,
    roundTrips: roundTrips / events,
    postgres: (((await serverCpuSeconds(postgresPid)) - serverBefore) * 1e6) / events,
    probe: kept.reduce((sum, each) => sum + each) / kept.length,
    megabytes: Math.max(...megabytes),
  }
}

/** The largest backlog of the part `memory` takes minutes. */
const patienceMs = 600_000

export async function until(what: string, isDone: () => boolean | Promise<boolean>, everyMs = 5): Promise<void> {
  if (!(await happensWithin(patienceMs, isDone, everyMs))) throw new Error(`Waited ${patienceMs} ms for ${what}.`)
}

/** Returns false at the deadline, so that the caller can go on and report which events are missing. */
export async function happensWithin(
  ms: number,
  isDone: () => boolean | Promise<boolean>,
  everyMs = 20,
): Promise<boolean> {
  const deadline = performance.now() + ms
  while (!(await isDone())) {
    if (performance.now() > deadline) return false
    await pause(everyMs)
  }
  return true
}

/** No turn pays for a login. */
export async function warmPool(url: string, connections: number): Promise<pg.Pool> {
  const pool = new pg.Pool({ connectionString: url, max: 16, idleTimeoutMillis: 0 }).on('error', () => undefined)
  for (const client of await Promise.all(Array.from({ length: connections }, () => pool.connect()))) client.release()
  return pool
}

export async function inTransaction(pool: pg.Pool, work: (tx: pg.PoolClient) => Promise<unknown>): Promise<void> {
  const tx = await pool.connect()
  await tx.query('begin')
  await work(tx)
  await tx.query('commit')
  tx.release()
}

/** Makes its value at the first turn, and keeps it for the later ones. */
export function kept<Value>(make: (turn: Turn) => Value): (turn: Turn) => Value {
  let made: { readonly value: Value } | undefined
  return (turn) => (made ??= { value: make(turn) }).value
}

export const keptPool = kept(({ url }) => warmPool(url, 16))

export function brokerOf({ broker }: Turn): NonNullable<Turn['broker']> {
  if (broker === undefined) throw new TypeError('This task needs a broker.')
  return broker
}

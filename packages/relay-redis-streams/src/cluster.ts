import { setMaxListeners } from 'node:events'
import { sleep } from '@inorder/core/adapter'
import { firstAbort, noop, reconnectPauseMs } from '@inorder/core/internal/kit'
import { type Address, nameOf, reachable } from './connection.ts'
import { createNode, type Node } from './node.ts'
import type { Settings } from './options.ts'
import { createLifetime, type Servers } from './servers.ts'
import { destroy, openConnection } from './session.ts'
import { slotCount, slotOf } from './slot.ts'

type At = Required<Address>
type Asking = Pick<Settings, 'where' | 'name' | 'connectTimeoutMs'>

/** The slots from `first` to `last` and the node that serves them. */
export interface SlotRange {
  readonly first: number
  readonly last: number
  readonly at: At
}

/**
 * The nodes of a Redis Cluster. Each has its own sessions with the rules of a single server, and each stream is
 * published to the one node that serves its slot. Nothing arrives late through a former owner of a slot: it refuses the
 * stream (MOVED, ASK), or, if it was frozen and has not noticed yet, loses its writes when it becomes a replica.
 *
 * The slots of each node are read at `connect`, from each MOVED, and repeatedly after a lost session until every node
 * that serves a slot has one.
 */
export function clusterServers(settings: Settings, seeds: readonly At[]): Servers {
  const nodes = new Map<string, Node>()
  const owners = new Array<Node | undefined>(slotCount)
  let serving = new Set<Node>()
  const lifetime = createLifetime()
  let watching: Promise<void> | undefined
  let lastProblem: unknown = new Error('Not connected: call connect first')

  function nodeAt(at: At): Node {
    const name = nameOf(at)
    const known = nodes.get(name)
    if (known !== undefined) return known
    const node: Node = createNode(settings, at, {
      wanted: () => serving.has(node),
      lost: watch,
      closing: lifetime.closing,
    })
    nodes.set(name, node)
    return node
  }

  /** Asks connected nodes first. */
  async function learn(signals: readonly AbortSignal[]): Promise<void> {
    const known = [...nodes.values()].flatMap((node) => (node.at === undefined ? [] : [{ node, at: node.at }]))
    const connected = known.filter(({ node }) => node.session() !== undefined)
    const places = [...connected.map(({ at }) => at), ...seeds, ...known.map(({ at }) => at)]
    try {
      take(await findSlots(settings, places, signals))
    } catch (error) {
      for (const signal of signals) signal.throwIfAborted()
      lastProblem = error
      throw error
    }
  }

  function take(ranges: readonly SlotRange[]): void {
    owners.fill(undefined)
    for (const { first, last, at } of ranges) owners.fill(nodeAt(at), first, last + 1)
    serving = new Set(owners.filter((node) => node !== undefined))
    lastProblem = new Error('No node of the cluster serves the slot of this stream')
  }

  function watch(): void {
    watching ??= keepLearning().finally(() => (watching = undefined))
  }

  async function keepLearning(): Promise<void> {
    const signal = lifetime.closing()
    for (let tries = 0; !signal.aborted; tries++) {
      await learn([signal]).catch(noop)
      for (const node of serving) node.wake()
      await sleep(reconnectPauseMs(tries), signal)
      if (serving.size > 0 && [...serving].every((node) => node.session() !== undefined)) return
    }
  }

  return {
    several: true,
    nodes: () => [...serving],
    problem: () => lastProblem,

    nodeOf(stream) {
      const node = owners[slotOf(stream)]
      // No other node could report a new owner of the slot.
      if (node === undefined && serving.size > 0) watch()
      return node
    },

    async connect(signal) {
      lifetime.begin()
      const closing = lifetime.closing()
      await learn([signal, closing])
      const outcomes = await withFollower(signal, (follower) =>
        Promise.allSettled([...serving].map((node) => node.connect(follower))),
      )
      const failed = outcomes.filter((outcome) => outcome.status === 'rejected')
      if (failed.length === outcomes.length) throw failed[0]?.reason ?? lastProblem
      if (failed.length > 0) watch()
    },

    async close() {
      lifetime.end()
      await watching
      await Promise.all([...nodes.values()].map((node) => node.close()))
    },

    redirected(reply, from) {
      if (reply.startsWith('CLUSTERDOWN ')) watch()
      const redirect = redirectOf(settings, reply, from.at)
      if (redirect === undefined) return undefined
      const { at, slot, asking } = redirect
      const node = nodeAt(at)
      serving.add(node)
      node.wake()
      if (!asking) {
        owners[slot] = node
        watch()
      }
      return { node, asking }
    },
  }
}

/**
 * Allows as many listeners on a signal as there are nodes: from 11 on Node would warn of a leak of the caller's signal.
 */
async function withFollower<T>(signal: AbortSignal, work: (follower: AbortSignal) => Promise<T>): Promise<T> {
  const follower = firstAbort([signal])
  setMaxListeners(0, follower.signal)
  return work(follower.signal).finally(() => follower.release())
}

/** A frozen node must not delay the others, so each node first gets only this long for a step of its connection. */
const firstTryMs = 1000

/**
 * Asks one node at a time, until one answers that can see the cluster. If none answers, a higher `connectTimeoutMs` than the default
 * gives them a second try with a fifth of that time.
 */
export async function findSlots(
  settings: Asking,
  places: readonly At[],
  signals: readonly AbortSignal[],
): Promise<readonly SlotRange[]> {
  const askWithin = (connectTimeoutMs: number): Promise<readonly SlotRange[]> =>
    askInTurn({ ...settings, connectTimeoutMs }, places, signals)
  const secondTryMs = settings.connectTimeoutMs / 5
  return askWithin(Math.min(firstTryMs, settings.connectTimeoutMs)).catch((error: unknown) => {
    if (secondTryMs <= firstTryMs) throw error
    return askWithin(secondTryMs)
  })
}

async function askInTurn(
  settings: Asking,
  places: readonly At[],
  signals: readonly AbortSignal[],
): Promise<readonly SlotRange[]> {
  let doubtful: readonly SlotRange[] = []
  let problem: unknown = new Error('No node of the cluster serves a slot')
  for (const at of new Map(places.map((place) => [nameOf(place), place])).values()) {
    for (const signal of signals) signal.throwIfAborted()
    try {
      const { sound, ranges } = await askSlots(settings, at, signals)
      if (sound) return ranges
      if (doubtful.length === 0) doubtful = ranges
    } catch (error) {
      problem = error
    }
  }
  if (doubtful.length === 0) throw problem
  return doubtful
}

/** The node that MOVED or ASK names. Undefined for any other reply. */
export function redirectOf(
  settings: Asking,
  reply: string,
  from: At | undefined,
): { readonly at: At; readonly slot: number; readonly asking: boolean } | undefined {
  const [, word, slot, place = ''] = /^(MOVED|ASK) (\d+) (\S+)$/.exec(reply) ?? []
  const colon = place.lastIndexOf(':')
  const at = addressOf(settings, place.slice(0, colon), Number(place.slice(colon + 1)), from)
  return word === undefined || at === undefined ? undefined : { at, slot: Number(slot), asking: word === 'ASK' }
}

/** The slots of each node, as this node sees them, and whether it is connected to the cluster. */
async function askSlots(
  settings: Asking,
  at: At,
  signals: readonly AbortSignal[],
): Promise<{ sound: boolean; ranges: SlotRange[] }> {
  return openConnection(settings, at, `${settings.name}-slots`, signals, async (redis) => {
    const [state, slots] = await Promise.all([redis.cluster('INFO'), redis.cluster('SLOTS')])
    const reply = slots as unknown as [number, number, [string | null, number]][]
    destroy(redis)
    const ranges = reply.flatMap(([first, last, [host, port]]) => {
      const owner = addressOf(settings, host, port, at)
      return owner === undefined ? [] : [{ first, last, at: owner }]
    })
    return { sound: state.includes('cluster_state:ok'), ranges }
  })
}

/**
 * The address of a node that another one named. A node that does not know its own host omits it: it is the one that was
 * asked.
 */
function addressOf(settings: Asking, host: string | null, port: number, asked: At | undefined): At | undefined {
  if (asked === undefined || !(port > 0)) return undefined
  const known = host === null || host === '' || host === '?' ? asked.host : host
  return reachable(settings.where, { host: known, port })
}

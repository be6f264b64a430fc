import { type Condition, type Destination, destinations, refusals } from './broker.ts'
import { stallPoints } from './network.ts'
import { type Action, operatorMethods } from './operator-actions.ts'
import { createRandom, type Random } from './random.ts'
import { neverMs, type Setup } from './setup.ts'
import type { Step } from './step.ts'
import type { Insert, Topic } from './writers.ts'

/** Steps that build a situation which single random steps would rarely reach. */
type Episode = (random: Random, setup: Setup) => Step[]

const topics: readonly Topic[] = [...destinations, 'mixed']
const changes = ['erase', 'discard', 'pause', 'reschedule'] as const
const catchUp: Step = { do: 'catch up' }

const times = (count: number, steps: () => Step[]): Step[] => Array.from({ length: count }, steps).flat()
const wait = (polls: number): Step => ({ do: 'wait', polls })
const write = (insert: Insert): Step => ({ do: 'write', ...insert })
const make = (destination: Destination, condition: Condition): Step => ({ do: 'make', destination, condition })
const others = (destination: Destination): Destination[] => destinations.filter((each) => each !== destination)

function few({ int, pick }: Random, topic: Topic = pick(topics)): Insert {
  return { topic, events: int(1, 5), keys: pick([0, 1, 1, 2, 3]), bytes: pick([20, 20, 60, 140, 500]) }
}

function bulk({ int, pick }: Random, topic: Topic = pick(topics)): Insert {
  return { topic, events: int(12, 30), keys: pick([1, 3, 8, 30]), bytes: pick([20, 20, 60, 140]) }
}

function operate({ pick }: Random, method: Action['method'], topic: Topic = pick(topics)): Step {
  return { do: 'operate', method, topic, scope: pick(['topic', 'topic', 'key', 'event']) }
}

function anyStep(random: Random): Step {
  const { int, pick } = random
  return pick<Step>([
    write(few(random)),
    write(few(random, 'mixed')),
    { do: 'insert', writer: int(1, 3), ...few(random) },
    { do: 'insert', writer: int(1, 3), ...bulk(random) },
    { do: pick(['commit', 'commit', 'rollback']), writer: int(1, 3) },
    operate(random, pick([...changes, 'resume', 'resume', 'requeue', 'replay'])),
    make(pick(destinations), pick(['healthy', 'slow', 'hanging', 'dead'])),
    { do: 'refuse', refusal: pick(refusals), after: int(0, 3), events: int(1, 4) },
    { do: 'stall', at: pick(stallPoints), ms: int(0, 5) },
    pick<Step>([{ do: 'outage' }, { do: 'stop', relay: int(0, 1) }]),
    wait(int(1, 3)),
  ])
}

/** Long transactions commit behind the position of a relay, one while it reads the pages of another. */
const lateCommits: Episode = (random, { options }) => {
  const { int, pick } = random
  const insert = (writer: number): Step => ({
    do: 'insert',
    writer,
    ...few(random),
    events: options.pollLimit + int(0, 5),
    keys: int(1, 4),
  })
  const [first, second] = [insert(1), insert(2)]
  return [
    second,
    ...times(int(1, 2), () => [first, second]),
    write(few(random)),
    catchUp,
    { do: 'stall polls', at: 'before find' },
    { do: 'commit', writer: 1 },
    pick<Step>([wait(int(0, 3)), { do: 'stall polls', at: 'after find' }]),
    { do: 'commit all' },
    catchUp,
  ]
}

/** An operator changes events that a relay has in memory: behind a call, or while it loads their payloads. */
const changedBacklog =
  (method: (typeof changes)[number]): Episode =>
  (random, { limits }) => {
    const { int, pick, oneIn } = random
    const destination = pick(destinations)
    const topic = oneIn(4) ? 'mixed' : destination
    return [
      make(destination, pick(['hanging', 'hanging', 'hanging', 'dead', 'slow'])),
      { do: 'stall', at: 'after load', ms: 0 },
      write({ ...bulk(random, topic), events: Math.min(limits.queue - 1, int(6, 20)), keys: int(1, 4) }),
      wait(int(4, 8)),
      operate(random, method, topic),
      wait(2),
      make(destination, 'healthy'),
      catchUp,
      ...(method === 'pause' ? [operate(random, 'resume')] : []),
    ]
  }

/** Stuck destinations have more keys, events and bytes than fit in a relay. A healthy event is in the middle of them. */
const stuckDestinations: Episode = (random) => {
  const { int, pick } = random
  const healthy = pick(destinations)
  const stuck = others(healthy).slice(int(0, 1))
  const bytes = pick([20, 140])
  const flood = stuck.map(
    (topic): Step => ({ do: 'insert', writer: 3, ...bulk(random, topic), keys: pick([0, 30]), bytes }),
  )
  return [
    ...stuck.map((destination) => make(destination, pick(['dead', 'hanging']))),
    ...flood,
    { do: 'commit', writer: 3 },
    wait(int(1, 8)),
    { do: 'insert', writer: 3, ...few(random, healthy), bytes },
    ...flood.slice(0, 1),
    { do: 'commit', writer: 3 },
    catchUp,
    ...stuck.map((destination) => make(destination, 'healthy')),
  ]
}

/** A relay reads its slots again while keys wait for a dead destination. */
const resumeInOutage: Episode = (random) => {
  const { int, pick } = random
  const dead = pick(destinations)
  return [
    { do: 'operate', method: 'pause', topic: pick(others(dead)), scope: 'topic' },
    make(dead, 'dead'),
    write({ ...bulk(random, dead), keys: int(1, 5) }),
    wait(int(3, 10)),
    operate(random, 'resume'),
    wait(int(2, 10)),
    make(dead, 'slow'),
    catchUp,
  ]
}

/** A relay starts with pending events that are far behind the published ones. */
const oldEvents: Episode = (random) => {
  const { int, pick } = random
  const dead = pick(destinations)
  return [
    make(dead, 'dead'),
    write(few(random, dead)),
    write({ ...bulk(random, pick(others(dead))), events: 40, keys: 8 }),
    catchUp,
    { do: 'stop', relay: int(0, 1) },
    write(few(random, dead)),
    make(dead, 'healthy'),
  ]
}

const failingEvents: Episode = (random) => {
  const { int, pick } = random
  const topic = pick(topics)
  return [
    { do: 'refuse', refusal: pick(['rejected', ...refusals]), after: int(0, 4), events: int(3, 12) },
    write(bulk(random, topic)),
    pick([catchUp, wait(4)]),
    operate(random, pick(['requeue', 'recover', 'discard', 'replay']), topic),
  ]
}

/** Calls hang for longer than `publishTimeoutMs`. */
const timeouts: Episode = (random) => [
  ...destinations.flatMap((destination) => [make(destination, 'hanging'), write(few(random, destination))]),
  catchUp,
  wait(40),
]

/** More calls queue up than pass within `publishTimeoutMs`. */
const slowLink: Episode = (random) => [
  ...destinations.map((destination) => make(destination, 'healthy')),
  { do: 'link', callMs: 8 },
  ...destinations.map((destination) => write({ ...bulk(random, destination), keys: 30, bytes: 20 })),
  catchUp,
  { do: 'link', callMs: 0 },
]

/** A relay starts next to the dead rows of retries, which a snapshot keeps. More retries follow. */
const oldSnapshot: Episode = (random) => {
  const retries = (): Step[] => [
    { do: 'refuse', refusal: 'transient', after: 0, events: 8 },
    write({ ...bulk(random, 'a'), events: 12, keys: 8 }),
    catchUp,
  ]
  return [make('a', 'healthy'), { do: 'keep a snapshot' }, ...retries(), { do: 'stop', relay: 0 }, ...retries()]
}

/** A relay stops while calls hang. The other keys must continue, and the hanging ones must not. */
const slowStop: Episode = (random) => {
  const hanging = random.pick(destinations)
  const events = (topic: Destination): Step => write({ ...bulk(random, topic), keys: 8, bytes: 20 })
  return [
    ...destinations.map((destination) => make(destination, 'healthy')),
    catchUp,
    make(hanging, 'hanging'),
    events(hanging),
    wait(8),
    { do: 'begin to stop', relay: random.int(0, 1) },
    ...others(hanging).map(events),
    catchUp,
    make(hanging, 'healthy'),
  ]
}

/** Single events, between which the relays of `relayMany` stop. */
const loneEvents: Episode = (random) => times(4, () => [write(few(random)), catchUp, wait(random.pick([1, 20]))])

const brokenRelay: Episode = (random) => {
  const { int, pick } = random
  return [
    make(pick(destinations), 'slow'),
    write(bulk(random, 'mixed')),
    { do: 'stall', at: pick(stallPoints), ms: int(0, 15) },
    pick<Step>([
      { do: 'kill', relay: int(0, 1) },
      { do: 'expire', relay: int(0, 1) },
      { do: 'cut', session: int(0, 7) },
    ]),
  ]
}

/** The new server gives the row ids of lost events to others. The relays may publish before their first poll there. */
const failover: Episode = (random, { limits }) => {
  const { int, pick } = random
  const destination = pick(destinations)
  const backlog = {
    topic: destination,
    events: Math.min(limits.queue - 1, 12),
    keys: int(1, 2),
    bytes: limits.inlineBytes + 20,
  }
  return [
    { do: 'lag' },
    // The sequence of the standby is up to 32 ids ahead.
    { do: 'insert', writer: 4, ...backlog, events: 33 },
    { do: 'rollback', writer: 4 },
    make(destination, 'healthy'),
    catchUp,
    make(destination, 'hanging'),
    write(backlog),
    wait(16),
    { do: 'fail over' },
    write({ ...backlog, topic: pick(topics), events: 45, keys: 8, bytes: 20 }),
    ...(random.oneIn(3) ? [wait(2)] : []),
    make(destination, 'healthy'),
    { do: 'stall polls', at: 'before find' },
    catchUp,
  ]
}

/** The outage of the whole broker ends, but a relay has read only events of destinations that stay stuck. */
const stuckAfterOutage: Episode = (random) => {
  const healthy = random.pick(destinations)
  const floods = others(healthy).flatMap((topic) => times(2, () => [write({ ...bulk(random, topic), keys: 30 })]))
  return [
    make(healthy, 'healthy'),
    catchUp,
    { do: 'outage' },
    ...floods,
    wait(8),
    ...others(healthy).map((destination) => make(destination, random.pick(['dead', 'hanging']))),
    // The polls of a relay that waits for the broker would never get past the further events.
    write(few(random, healthy)),
    ...floods,
    catchUp,
    ...others(healthy).map((destination) => make(destination, 'healthy')),
  ]
}

/** Relays start beside a pile of blocked events. Other keys have events in it, just before the start, and during the survey. */
const startBesidePile: Episode = (random) => {
  const { int, pick } = random
  const blocked = pick(destinations)
  const pile = (): Step => write({ topic: blocked, events: 30, keys: int(1, 8), bytes: 20 })
  const recent = (): Step[] => [write(few(random, pick(others(blocked)))), write(few(random, 'mixed'))]
  return [
    { do: 'operate', method: 'pause', topic: blocked, scope: 'topic' },
    ...times(3, () => [pile()]),
    ...others(blocked).map((destination) => make(destination, 'dead')),
    ...recent(),
    ...times(2, () => [pile()]),
    ...recent(),
    { do: 'stop', relay: 0 },
    { do: 'refuse', refusal: pick(refusals), after: int(0, 2), events: int(1, 4) },
    ...others(blocked).map((destination) => make(destination, 'healthy')),
    { do: 'insert', writer: 1, ...few(random) },
    ...recent(),
    { do: 'stop', relay: 1 },
    ...recent(),
    { do: 'commit', writer: 1 },
    catchUp,
  ]
}

const episodes = [lateCommits, stuckDestinations, resumeInOutage, oldEvents, failingEvents]

/** The steps of a seed. Half of the scripts break no relay, so that nothing in them explains a duplicate. */
export function scriptOf(seed: number, setup: Setup): Step[] {
  const random = createRandom(seed, 'script')
  const { int, pick, oneIn } = random
  const mixed = (episode: Episode): Step[] =>
    episode(random, setup).flatMap((step) => (oneIn(4) ? [anyStep(random), step] : [step]))
  const parts = [
    changedBacklog(pick(changes)),
    pick(episodes),
    pick(episodes),
    pick([...episodes, ...changes.map(changedBacklog)]),
  ].map(mixed)
  const add = (steps: Step[]): unknown => parts.splice(int(1, parts.length), 0, steps)
  add(times(8, () => [anyStep(random)]))
  // Any twelve seeds in a row call every method.
  add(operatorMethods.filter((_, index) => index % 12 === seed % 12).map((method) => operate(random, method)))
  if (seed % 2 === 0) for (let count = int(1, 3); count > 0; count--) add(mixed(brokenRelay))
  // Without other steps: the model does not undo an operator action that the standby missed.
  if (seed % 6 === 0) add(failover(random, setup))
  if (setup.options.publishTimeoutMs < neverMs) parts.push(timeouts(random, setup))
  const first = write(few(random))
  if (setup.options.publishTimeoutMs < neverMs) parts.push(slowLink(random, setup))
  if (seed % 6 === 4) parts.push(mixed(oldSnapshot))
  if (seed % 4 === 1) parts.push(mixed(slowStop))
  if (setup.isMany) parts.unshift(loneEvents(random, setup))
  if (seed % 3 === 1) parts.push(mixed(stuckAfterOutage))
  if (seed % 3 === 2) parts.push(mixed(startBesidePile))
  return [first, ...parts.flat()]
}

import { Redis } from 'ioredis'
import type { PathFixture, RetryOptions } from './path-fixture.ts'

/** What happens to one order, and the facts on which all answers must then agree. */
export interface Incident {
  readonly name: string
  readonly options?: RetryOptions
  /** Default: 2, which is also a row id in both places. */
  readonly key?: string
  /** Runs before the order is written. It returns the part of the cure that no command can do, such as a deployment. */
  readonly cause: (path: PathFixture) => Cure | Promise<Cure>
  readonly level: 'well' | 'warning' | 'critical'
  /** The sentence with which every verdict names the incident. */
  readonly headline: RegExp
  /** The error or the advice that `status` and the first page add. */
  readonly detail?: RegExp
  /** What `why` and the page of the key say about the order. */
  readonly why: RegExp
  /** Facts that differ from those of a healthy path. */
  readonly facts: readonly Fact[]
  /** The action that `status` must print, and that ends the incident. */
  readonly action?: 'requeue' | 'reschedule' | 'resume' | 'discard'
}

type Cure = (() => unknown) | undefined

export type Fact =
  | 'the order waits'
  | 'a handler has failed'
  | 'a row is held'
  | 'a key is blocked'
  | 'the broker is down'
  | 'no relay runs'
  | 'no replica runs'
  | 'billing cannot be read'

export function deployBug({ handler }: PathFixture): () => void {
  handler.beforePayment = () => Promise.reject(new Error('unknown currency CHF'))
  return () => {
    handler.beforePayment = () => Promise.resolve()
  }
}

function slowDown({ handler }: PathFixture): Cure {
  let finish: Cure
  const finished = new Promise<void>((resolve) => {
    finish = resolve
  })
  handler.beforePayment = () => finished
  return finish
}

const seldom = { backoffMinMs: 600_000, backoffMaxMs: 600_000 }
const awkwardKey = '--yes it\'s `echo a` "$HOME"'

export const incidents: readonly Incident[] = [
  {
    name: 'nothing is wrong, and billing skips a type that it does not want',
    cause: ({ write }) => write('2', 'coupon.viewed').then(() => undefined),
    level: 'well',
    headline: /Nothing is stuck in the outbox or in a consumer/,
    why: /handled by billing/,
    facts: [],
  },
  {
    name: 'a handler has a bug, and its event is retrying',
    options: seldom,
    cause: deployBug,
    level: 'warning',
    headline: /Event #4 of the key 2 is retrying/,
    detail: /unknown currency CHF/,
    why: /retrying.*unknown currency CHF/s,
    facts: ['the order waits', 'a key is blocked', 'a handler has failed'],
    action: 'reschedule',
  },
  {
    name: 'a handler has a bug, and its event is held',
    options: { maxAttempts: 1 },
    cause: deployBug,
    level: 'critical',
    headline: /Event #4 of the key 2 failed, and is held/,
    detail: /unknown currency CHF/,
    why: /held.*unknown currency CHF/s,
    facts: ['the order waits', 'a key is blocked', 'a handler has failed', 'a row is held'],
    action: 'requeue',
  },
  {
    name: 'a handler is slow',
    options: { handlerTimeoutMs: 600_000 },
    cause: slowDown,
    level: 'warning',
    headline: /The oldest event waits for the handler order\.paid/,
    detail: /Find out what makes the handlers slow/,
    why: /may be handling it now/,
    facts: ['the order waits'],
  },
  {
    name: 'a handler exceeds its time limit',
    options: { handlerTimeoutMs: 1500, ...seldom },
    cause: slowDown,
    level: 'warning',
    headline: /Event #4 of the key 2 is retrying/,
    detail: /handlerTimeoutMs/,
    why: /retrying.*handlerTimeoutMs/s,
    facts: ['the order waits', 'a key is blocked', 'a handler has failed'],
    action: 'reschedule',
  },
  {
    name: 'the broker is dead',
    cause: ({ redis }) => redis.kill().then(() => () => redis.restart()),
    level: 'critical',
    headline: /The broker is unavailable/,
    detail: /ECONNREFUSED.*by starting the broker.*cannot receive from the broker/s,
    why: /unavailable.*ECONNREFUSED/s,
    facts: ['the order waits', 'the broker is down'],
  },
  {
    name: 'the consumer is stopped',
    cause: ({ consumer }) => consumer.stop().then(() => () => consumer.start()),
    level: 'critical',
    headline: /No replica of the consumer is running/,
    detail: /Otherwise start the consumer/,
    why: /No replica of the consumer is running/,
    facts: ['the order waits', 'no replica runs'],
  },
  {
    name: 'the relay is stopped',
    cause: ({ relay }) => relay.stop().then(() => () => relay.start()),
    level: 'critical',
    headline: /No relay is running/,
    detail: /Start a relay/,
    why: /No live relay serves the topic orders/,
    facts: ['the order waits', 'no relay runs'],
  },
  {
    name: 'an operator has paused a key with a dash, quotes and backticks',
    key: awkwardKey,
    async cause({ consumer }) {
      await consumer.operator({ actor: 'jane' }).pause({ topic: 'orders', key: awkwardKey }, { reason: 'an audit' })
      return undefined
    },
    level: 'warning',
    headline: /jane paused the key --yes/,
    why: /jane paused its key/,
    facts: ['the order waits', 'a key is blocked'],
    action: 'resume',
  },
  {
    name: 'a message is unreadable',
    async cause({ redis }) {
      const stranger = new Redis(redis.url)
      await stranger.xadd('orders', '*', 'greeting', 'hello').finally(() => stranger.disconnect())
      return undefined
    },
    level: 'critical',
    headline: /Message #4 could not be read/,
    why: /handled by billing/,
    facts: ['a row is held'],
    action: 'discard',
  },
  {
    name: "the consumer's database is down",
    cause({ billingNetwork }) {
      billingNetwork.refuse(true)
      billingNetwork.reset()
      return () => billingNetwork.refuse(false)
    },
    level: 'critical',
    headline: /billing cannot be read/,
    why: /billing (cannot|could not) be read/,
    facts: ['the order waits', 'billing cannot be read'],
  },
]

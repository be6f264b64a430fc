import type { SecureContextOptions } from 'node:tls'
import type { OutboxEvent } from '@inorder/core'
import {
  choiceOption,
  fillDefaults,
  type Filled,
  functionOption,
  nameOption,
  numberOption,
  objectOption,
  optionProblems,
  refuseProblems,
  required,
  type TableOf,
} from '@inorder/core/adapter'
import { type Admits, admitting } from './addresses.ts'
import { endpointProblems, type HttpEndpoint } from './endpoint.ts'

export interface HttpPublisherOptions {
  /**
   * Where events are delivered: one endpoint, or a function that looks up the endpoint of an event. Required. The function
   * may be async. Its signal aborts after `timeoutMs`. If it rejects or takes longer, the event waits without a counted
   * attempt. An event fails immediately when it returns undefined or null. Without `destination`, a synchronous function is
   * called several times for an event, and its errors count attempts.
   */
  readonly endpoint:
    | HttpEndpoint
    | ((
        event: OutboxEvent,
        signal: AbortSignal,
      ) => HttpEndpoint | null | undefined | PromiseLike<HttpEndpoint | null | undefined>)
  /**
   * Names the endpoint of an event without waiting, such as by the id of its customer. Events with one name share a limit, an
   * outage, and for 5 s the result of the function `endpoint`. So events for different endpoints need different names. An
   * event fails immediately when it returns undefined or null. Default: the `name` of the endpoint; an async `endpoint` is
   * then called for every request.
   */
  readonly destination?: (event: OutboxEvent) => string | null | undefined
  /** Name of the publisher in logs. Default `http`. */
  readonly name?: string
  /**
   * The headers of a request: `standard` has those of Standard Webhooks and the content type. `all` adds the event's
   * topic, key, type, row id, attempt, time and own headers, for receivers of yours. Default `standard`.
   */
  readonly headers?: 'standard' | 'all'
  /**
   * How long a receiver may take to answer, in ms. Default 15,000, minimum 1. Afterwards the outcome is unknown, and the
   * event is sent again with the same id. A request may wait as long for its endpoint and its turn.
   */
  readonly timeoutMs?: number
  /** Most requests in flight to one destination, each for another key. Default 16, minimum 1. */
  readonly concurrency?: number
  /** Largest body in bytes. Default 1 MiB, minimum 1, maximum 64 MiB. A larger event fails immediately. */
  readonly maxEventBytes?: number
  /**
   * Addresses and networks to which requests may be sent although they are not public, such as `10.1.0.0/16`. Default:
   * none, so that a customer's URL cannot reach your own servers.
   */
  readonly allowAddresses?: readonly string[]
  /** Options of `node:tls` for every connection: `ca` to trust, `cert` and `key` to show. Default: those of Node.js. */
  readonly tls?: SecureContextOptions
}

const mebibyte = 1024 * 1024

export const httpPublisherTable: TableOf<HttpPublisherOptions> = {
  // Checked apart, because the error of a rule shows the value, which may have a password.
  endpoint: required({ check: () => undefined }),
  destination: functionOption(),
  name: { ...nameOption(), default: 'http' },
  headers: { ...choiceOption('standard', 'all'), default: 'standard' },
  // Twice this time must fit the timer of a relay.
  timeoutMs: { ...numberOption({ min: 1, max: 24 * 3600 * 1000 }), default: 15_000 },
  concurrency: { ...numberOption({ min: 1, max: 1000 }), default: 16 },
  maxEventBytes: { ...numberOption({ min: 1, max: 64 * mebibyte }), default: mebibyte },
  allowAddresses: {
    check: (value) =>
      Array.isArray(value) && value.every(isNetwork) ? undefined : 'must be a list of IP addresses and networks',
  },
  tls: objectOption(),
}

/** The options with their defaults. */
export interface Settings extends Filled<HttpPublisherOptions, typeof httpPublisherTable> {
  readonly admits: Admits
  readonly tls: SecureContextOptions
}

/**
 * Checks the options and fills in the defaults. Opens nothing.
 *
 * @throws OutboxError OPTIONS_INVALID with one problem per option.
 */
export function settingsOf(options: HttpPublisherOptions): Settings {
  const problems = optionProblems(options, httpPublisherTable)
  const { endpoint, destination, allowAddresses = [] } = options
  const admits = admitting(problems.some(({ path }) => path === 'allowAddresses') ? [] : allowAddresses)
  if (typeof endpoint !== 'function' && (endpoint as unknown) !== undefined)
    problems.push(...endpointProblems(endpoint, admits))
  if (typeof endpoint !== 'function' && destination !== undefined)
    problems.push({
      path: 'destination',
      message: 'needs a function as endpoint. Name one endpoint with endpoint.name',
    })
  refuseProblems('httpPublisher', problems)
  return {
    ...fillDefaults(options, httpPublisherTable),
    admits,
    tls: options.tls ?? {},
  }
}

function isNetwork(value: unknown): boolean {
  try {
    admitting([String(value)])
    return true
  } catch {
    return false
  }
}

import type { EventContent, EventFacts, SqlConnector } from '@inorder/core'
import {
  checkOptions,
  flagOption,
  functionOption,
  listOption,
  objectOption,
  required,
  textOption,
} from '@inorder/core/adapter'

/** A consumer of the outbox. */
export interface DashboardConsumer {
  /** As in `createConsumer`. */
  readonly name: string
  /** For its database, on its own small pool. Default: the client of the outbox. */
  readonly client?: SqlConnector
}

/** Options of a dashboard. */
export interface DashboardOptions {
  /** The PostgreSQL client, on its own small pool: `fromPg(new pg.Pool({ connectionString, max: 2 }))`. */
  readonly client: SqlConnector
  /** Schema of an outbox, or of the inbox of a consumer: `consumer.schema`. Default `outbox`. */
  readonly schema?: string
  /** Instead of `schema`: names or patterns of many outboxes and inboxes, as in `['outbox', 'inbox_*']`. The visitor chooses one. */
  readonly schemas?: readonly string[]
  /** The first page and the page of a key then show the whole path, up to these consumers. Not with `schemas`. Default: none. */
  readonly consumers?: readonly DashboardConsumer[]
  /**
   * Decides who may enter: returns the name under which the person's actions are recorded, or undefined to refuse. An
   * error, another result or no result within 10 s refuses too, with a process warning. Default: visitors need `secret`.
   */
  readonly authorize?: (request: Request) => string | undefined | Promise<string | undefined>
  /**
   * Without `authorize`, admits visitors who add `?secret=` and this text to the address. Default: a new one at each start,
   * printed to stderr. Minimum: 16 characters. Give all replicas the same one. A given secret is never printed.
   */
  readonly secret?: string
  /** Name under which actions are recorded without `authorize`. Default `dashboard`. */
  readonly actor?: string
  /** Refuses every action. Default false. */
  readonly readOnly?: boolean
  /** Changes what is shown of an event's headers and payload, which are shown only when someone asks. Default: all of it. */
  readonly redact?: (content: EventContent, event: EventFacts) => EventContent
  /** Path at which requests reach this process, after a proxy has removed its prefix. Other paths get a 404. Default: any. */
  readonly basePath?: string
}

/** Nothing limits how often a visitor may guess. */
const shortestSecret = 16

const clientRule = objectOption('connect', 'session', 'transaction')

/** @throws OutboxError OPTIONS_INVALID */
export function readDashboardOptions(options: DashboardOptions): DashboardOptions {
  checkOptions('createDashboard', options, {
    client: required(clientRule),
    schema: textOption({ maxBytes: 63 }),
    schemas:
      (options as DashboardOptions | undefined)?.schema === undefined
        ? listOption(textOption({ maxBytes: 255 }))
        : { check: () => 'must be left out when `schema` names one outbox' },
    consumers: { check: (consumers) => consumersProblem(consumers, options) },
    authorize: functionOption(),
    secret: { check: (secret) => secretProblem(secret, options) },
    actor: textOption({ maxBytes: 255 }),
    readOnly: flagOption(),
    redact: functionOption(),
    basePath: textOption({ maxBytes: 1024 }),
  })
  return options
}

function consumersProblem(consumers: unknown, { schemas }: DashboardOptions): string | undefined {
  if (schemas !== undefined) return 'must be left out when `schemas` names many outboxes'
  if (!Array.isArray(consumers)) return 'must be a list of { name, client }'
  const names = new Set<string>()
  for (const consumer of consumers as (Partial<DashboardConsumer> | null)[]) {
    const { name, client, ...others } = consumer ?? {}
    if (typeof name !== 'string' || !/^[a-z0-9_-]{1,57}$/.test(name))
      return "must each have the name of a consumer, in lower case: { name: 'billing' }"
    if (names.has(name)) return `must name ${name} only once`
    if (Object.keys(others).length > 0)
      return `must each have only name and client, but ${name} has ${Object.keys(others).join(', ')}`
    if (client !== undefined && clientRule.check(client) !== undefined)
      return `must have a client such as fromPg(pool) for ${name}`
    names.add(name)
  }
  return undefined
}

function secretProblem(secret: unknown, { authorize }: DashboardOptions): string | undefined {
  if (authorize !== undefined) return 'must be left out when `authorize` decides who may enter'
  if (typeof secret === 'string' && secret.trim().length >= shortestSecret) return undefined
  return `must be a text of at least ${shortestSecret} characters, as from \`openssl rand -hex 16\``
}

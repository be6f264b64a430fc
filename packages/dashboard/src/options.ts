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
  /** The `name` that you gave to `createConsumer`. */
  readonly name: string
  /**
   * The PostgreSQL client for the consumer's database, with a separate small pool. Default: the `client` of the dashboard.
   */
  readonly client?: SqlConnector
}

/** Options of a dashboard. */
export interface DashboardOptions {
  /**
   * The PostgreSQL client. Give it a separate small pool, so that the dashboard cannot use up your application's
   * connections: `fromPg(new pg.Pool({ connectionString, max: 2 }))`.
   */
  readonly client: SqlConnector
  /** The schema of the outbox to show. To show the inbox of a consumer, pass `consumer.schema`. Default: `'outbox'`. */
  readonly schema?: string
  /**
   * Use this instead of `schema` to let visitors choose between several outboxes and inboxes. A `*` stands for any text, as
   * in `['outbox', 'inbox_*']`.
   */
  readonly schemas?: readonly string[]
  /**
   * The consumers of this outbox, such as `[{ name: 'billing' }]`. The dashboard then also shows whether these consumers
   * have handled the events. If a consumer uses another database, add a `client` to its entry. You cannot combine this
   * option with `schemas`. Default: none.
   */
  readonly consumers?: readonly DashboardConsumer[]
  /**
   * Connects the dashboard to your own login. The function receives each request, and returns the visitor's name for the
   * audit log, or `undefined` to refuse access. If it throws, returns anything else or takes over 10 seconds, access is
   * refused with a process warning. Default: visitors need the `secret`.
   */
  readonly authorize?: (request: Request) => string | undefined | Promise<string | undefined>
  /**
   * The secret that visitors add to the URL, as `?secret=…`, if you do not use `authorize`. It must have at least 16
   * characters. If several processes serve the dashboard, give them all the same secret. A secret that you set is never
   * printed. Default: a new secret at each start, printed to stderr.
   */
  readonly secret?: string
  /** The name under which the audit log records visitors' actions, if you do not use `authorize`. Default: `'dashboard'`. */
  readonly actor?: string
  /** If true, visitors can look at events, but actions such as requeue and discard are refused. Default: `false`. */
  readonly readOnly?: boolean
  /**
   * Called when a visitor opens the headers and payload of an event, and returns the content to show. Use it to hide
   * personal data. Default: nothing is hidden.
   */
  readonly redact?: (content: EventContent, event: EventFacts) => EventContent
  /**
   * The path under which the dashboard answers, such as `/admin/outbox`. Other paths get a 404. If a proxy rewrites the
   * path, use the path that your process receives. Default: any path.
   */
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

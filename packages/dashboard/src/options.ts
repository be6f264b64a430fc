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

/** One of several outboxes, such as a shard. */
export interface DashboardOutbox {
  /** A short name in lower case, such as `eu`. Commands on the pages contain it, so use the same label in `INORDER_OUTBOXES`. */
  readonly label: string
  /** The PostgreSQL client for the outbox's database, with a separate small pool. Default: the `client` of the dashboard. */
  readonly client?: SqlConnector
  /** The schema of the outbox. Default: the `schema` of the dashboard. */
  readonly schema?: string
}

/** A consumer of the outbox, or one inbox of a consumer that has several. */
export interface DashboardConsumer {
  /** The `name` that you gave to `createConsumer`. */
  readonly name: string
  /**
   * If the consumer has an inbox in each of several databases, list it once for each, with a label such as `eu`. Commands on
   * the pages contain the label, so use the same label in `INORDER_CONSUMERS`. Default: none.
   */
  readonly label?: string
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
   * Several outboxes that every page shows together, such as `[{ label: 'eu' }, { label: 'us', client }]`. With an empty list,
   * the dashboard shows only its `consumers`. You cannot combine this option with `schemas`. Default: the one outbox of
   * `client` and `schema`.
   */
  readonly outboxes?: readonly DashboardOutbox[]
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
const schemaRule = textOption({ maxBytes: 63 })
const notWithSchemas = 'must be left out when `schemas` names many outboxes'

/** @throws OutboxError OPTIONS_INVALID */
export function readDashboardOptions(options: DashboardOptions): DashboardOptions {
  checkOptions('createDashboard', options, {
    client: required(clientRule),
    schema: schemaRule,
    schemas:
      (options as DashboardOptions | undefined)?.schema === undefined
        ? listOption(textOption({ maxBytes: 255 }))
        : { check: () => 'must be left out when `schema` names one outbox' },
    outboxes: { check: (outboxes) => outboxesProblem(outboxes, options) },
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

/** `placesOf` later checks how the labels are spelled, and that no place is given twice. */
function outboxesProblem(outboxes: unknown, { schemas, consumers }: DashboardOptions): string | undefined {
  if (schemas !== undefined) return notWithSchemas
  if (!Array.isArray(outboxes)) return 'must be a list of { label, client, schema }'
  if (outboxes.length === 0 && (consumers ?? []).length === 0) return 'must not be empty, unless you give `consumers`'
  for (const outbox of outboxes as (Partial<DashboardOutbox> | null)[]) {
    const { label, client, schema, ...others } = outbox ?? {}
    if (typeof label !== 'string') return "must each have a label: { label: 'eu' }"
    if (Object.keys(others).length > 0)
      return `must each have only label, client and schema, but ${label} has ${Object.keys(others).join(', ')}`
    if (isWrongClient(client)) return `must have a client such as fromPg(pool) for ${label}`
    if (schema !== undefined && schemaRule.check(schema) !== undefined)
      return `must have a schema of 1 to 63 bytes for ${label}`
  }
  return undefined
}

function consumersProblem(consumers: unknown, { schemas }: DashboardOptions): string | undefined {
  if (schemas !== undefined) return notWithSchemas
  if (!Array.isArray(consumers)) return 'must be a list of { name, client }'
  const entries = consumers as (Partial<DashboardConsumer> | null)[]
  for (const consumer of entries) {
    const { name, label, client, ...others } = consumer ?? {}
    if (typeof name !== 'string' || !/^[a-z0-9_-]{1,57}$/.test(name))
      return "must each have the name of a consumer, in lower case: { name: 'billing' }"
    // Numbers in place of labels would lead the buttons of an open page to another database when the list changes.
    if (label === undefined && entries.filter((each) => each?.name === name).length > 1)
      return `must name ${name} only once, or give each of its inboxes a label: { name: '${name}', label: 'eu', client }`
    if (label !== undefined && typeof label !== 'string') return `must have a text as the label of ${name}`
    if (Object.keys(others).length > 0)
      return `must each have only name, label and client, but ${name} has ${Object.keys(others).join(', ')}`
    if (isWrongClient(client)) return `must have a client such as fromPg(pool) for ${name}`
  }
  return undefined
}

const isWrongClient = (client: unknown): boolean => client !== undefined && clientRule.check(client) !== undefined

function secretProblem(secret: unknown, { authorize }: DashboardOptions): string | undefined {
  if (authorize !== undefined) return 'must be left out when `authorize` decides who may enter'
  if (typeof secret === 'string' && secret.trim().length >= shortestSecret) return undefined
  return `must be a text of at least ${shortestSecret} characters, as from \`openssl rand -hex 16\``
}

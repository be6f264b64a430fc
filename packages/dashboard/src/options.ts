import {
  checkOptions,
  type EventContent,
  type EventFacts,
  flagOption,
  functionOption,
  listOption,
  objectOption,
  required,
  type SqlConnector,
  textOption,
} from '@inorder/core'

/** Options of a dashboard. */
export interface DashboardOptions {
  /** The PostgreSQL client, on its own small pool: `fromPg(new pg.Pool({ connectionString, max: 2 }))`. */
  readonly client: SqlConnector
  /** Schema that holds the tables. Default `outbox`. */
  readonly schema?: string
  /** Instead of `schema`: names or patterns of many outboxes, as in `['tenant_*']`. The visitor chooses one. */
  readonly schemas?: readonly string[]
  /**
   * Decides who may enter: returns the name under which the person's actions are recorded, or undefined to refuse. Default:
   * only this machine may, through `localhost`.
   */
  readonly authorize?: (request: Request) => string | undefined | Promise<string | undefined>
  /** Name under which actions are recorded without `authorize`. Default `dashboard`. */
  readonly actor?: string
  /** Refuses every action. Default false. */
  readonly readOnly?: boolean
  /** Changes what is shown of an event's headers and payload, which are shown only when someone asks. Default: all of it. */
  readonly redact?: (content: EventContent, event: EventFacts) => EventContent
  /** Path at which the dashboard is mounted. Other paths get a 404. Default: any. */
  readonly basePath?: string
}

/** @throws OutboxError OPTIONS_INVALID */
export function readDashboardOptions(options: DashboardOptions): DashboardOptions {
  checkOptions('createDashboard', options, {
    client: required(objectOption('connect', 'session', 'transaction')),
    schema: textOption({ maxBytes: 63 }),
    schemas: listOption(textOption({ maxBytes: 255 })),
    authorize: functionOption(),
    actor: textOption({ maxBytes: 255 }),
    readOnly: flagOption(),
    redact: functionOption(),
    basePath: textOption({ maxBytes: 1024 }),
  })
  return options
}

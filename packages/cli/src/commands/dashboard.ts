import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { createServer } from 'node:http'
import { type AddressInfo, isIPv6 } from 'node:net'
import type { OutboxError } from '@inorder/core'
import type { Dashboard, DashboardOptions } from '@inorder/dashboard'
import { type Command, InvalidArgumentError } from 'commander'
import type { Context, Runner } from '../command.ts'
import { userName } from '../connection.ts'
import { consumerOption } from '../consumers.ts'
import { environmentValue } from '../environment.ts'
import { CliError, exitCodes } from '../io.ts'
import { messageOf } from '../message-of.ts'
import { type Place, requireInboxes, shardsLeftOut } from '../places.ts'

const defaultPort = 7080
const secretVariable = 'INORDER_DASHBOARD_SECRET'
const hostVariable = 'INORDER_DASHBOARD_HOST'

export function addDashboardCommand(program: Command, runner: Runner): void {
  runner(
    program
      .command('dashboard')
      .description('serve a web page that shows what is blocked, why, and how to fix it')
      .option('--port <number>', 'port to listen on; 0 picks a free port', parsePort, defaultPort)
      .option(
        '--host <address>',
        `address to listen on instead of 127.0.0.1, such as 0.0.0.0; you must also set ${secretVariable}`,
        parseHost,
      )
      .option(
        '--schemas <names>',
        "show several outboxes: their schema names or patterns, such as 'tenant_*,shop'",
        parseSchemas,
      )
      .addOption(consumerOption('also show the inbox of this consumer').conflicts('schemas'))
      .option('--read-only', 'show everything, and refuse every action'),
    run,
  )
}

async function run(context: Context, _: readonly string[], own: object): Promise<number> {
  const {
    port,
    host,
    readOnly,
    schemas: flag,
    consumer = [],
  } = own as ServedDashboard & { readonly consumer?: readonly string[] }
  const served = { port, host, readOnly }
  const { places, label, output } = context
  const hasLabels = label !== undefined
  if (hasLabels && flag !== undefined)
    throw new CliError(
      `--schemas shows the schemas of one database, but your settings list shards, such as ${label}. Name that database with --url, or leave out --schemas.`,
      exitCodes.usage,
    )
  const many = hasLabels || consumer.length > 0 ? undefined : await schemasOf(context, flag)
  const inboxes = many === undefined ? requireInboxes(places) : []
  if (hasLabels || inboxes.length > 0) {
    const leftOut = shardsLeftOut(places)
    if (leftOut.length > 0) output.note(`The dashboard leaves out these configured places: ${leftOut.join(', ')}.`)
    const path = [...new Set([places.main, ...places.outboxes, ...inboxes])]
    return serveUntilStopped(context, { ...served, path })
  }
  const { schema, schemas } = await shownOf(context, many)
  return serveUntilStopped({ ...context, schema }, { ...served, schemas })
}

async function serveUntilStopped(context: Context, served: ServedDashboard): Promise<number> {
  const { io, output } = context
  await using server = await serveDashboard(context, served)
  output.object({ url: server.url })
  // No full stop after the link: terminals take it for a part of the secret.
  output.line(`The dashboard is at ${server.url}`)
  const asks =
    environmentValue(io.env, secretVariable) === undefined ? '' : `It asks for the secret in ${secretVariable}. `
  output.line(`${asks}Stop it with Ctrl-C.`)
  if (!io.signal.aborted) await once(io.signal, 'abort')
  return exitCodes.fine
}

/** The dashboard also starts while its database is down, so it waits only this long, in ms. */
const findMs = 2000

/** Without a named schema: the outbox and the inboxes that the database has now. */
async function shownOf(
  { client, schema, isSchemaNamed }: Context,
  schemas: ServedDashboard['schemas'],
): Promise<Pick<Context, 'schema'> & Pick<ServedDashboard, 'schemas'>> {
  if (schemas !== undefined || isSchemaNamed) return { schema, schemas }
  const { findSchemas } = await import('@inorder/core/internal/tools')
  const all = await findSchemas({ client, schemas: [schema, 'inbox_*'], statementTimeoutMs: findMs }).catch(() => [])
  const found = all.flatMap((each) => (each.isInbox || each.schema === schema ? each.schema : []))
  return found.length > 1 ? { schema, schemas: found } : { schema: found[0] ?? schema }
}

export interface ServedDashboard {
  readonly port: number
  readonly host?: string | undefined
  readonly schemas?: readonly string[] | undefined
  readonly readOnly?: boolean | undefined
  /** The outboxes and inboxes to show. Default: the place of the command. */
  readonly path?: readonly ShownPlace[]
}

type ShownPlace = Pick<Place, 'client' | 'schema' | 'label' | 'consumer'>

/** An outbox without a label needs no entry, because it is the `client` and the `schema` of the dashboard. */
function pathOptions(path: readonly ShownPlace[]): Pick<DashboardOptions, 'outboxes' | 'consumers'> {
  const outboxes = path.filter(({ consumer }) => consumer === undefined)
  const labelled = outboxes.flatMap(({ label, client, schema }) =>
    label === undefined ? [] : { label, client, schema },
  )
  const consumers = path.flatMap(({ consumer, label, client }) =>
    consumer === undefined ? [] : { name: consumer.name, client, ...(label !== undefined && { label }) },
  )
  return labelled.length === outboxes.length ? { outboxes: labelled, consumers } : { consumers }
}

type ServingContext = Pick<Context, 'client' | 'schema' | 'label'> & {
  readonly options: Pick<Context['options'], 'actor'>
  readonly io: Pick<Context['io'], 'env'>
}

/** Serves the dashboard to visitors with the secret. `url` has the secret, unless it comes from the environment. */
export async function serveDashboard(
  { client, schema, label, options: { actor = userName() }, io: { env } }: ServingContext,
  {
    port,
    host = environmentValue(env, hostVariable),
    schemas,
    readOnly = false,
    path = [{ client, schema, label }],
  }: ServedDashboard,
): Promise<AsyncDisposable & { readonly url: string }> {
  const given = environmentValue(env, secretVariable)
  if (host !== undefined && given === undefined)
    throw new CliError(
      `A dashboard on ${host} needs a secret. Set ${secretVariable}, for example to the output of \`openssl rand -hex 16\`.`,
      exitCodes.usage,
    )
  const secret = given ?? randomBytes(16).toString('hex')
  const dashboard = await openDashboard({
    client,
    ...(schemas === undefined ? { schema, ...pathOptions(path) } : { schemas }),
    readOnly,
    actor,
    secret,
  })
  const server = createServer((request, response) => void dashboard.node(request, response))
  server.listen(port, host ?? '127.0.0.1')
  await once(server, 'listening').catch(async (error: unknown) => {
    await dashboard.close()
    const why =
      (error as { code?: string }).code === 'EADDRINUSE'
        ? 'another program uses it. Choose another port'
        : `${messageOf(error)}. Choose an address of this machine, and a port that this user may open`
    throw new CliError(
      `The dashboard cannot listen on port ${port} of ${host ?? 'localhost'}: ${why}.`,
      exitCodes.finding,
    )
  })
  const query = given === undefined ? `?secret=${secret}` : ''
  return {
    url: `http://${nameInLink(host)}:${(server.address() as AddressInfo).port}/${query}`,
    async [Symbol.asyncDispose]() {
      server.close()
      server.closeAllConnections()
      await dashboard.close()
    },
  }
}

async function openDashboard(options: DashboardOptions): Promise<Dashboard> {
  const { createDashboard } = await import('@inorder/dashboard')
  try {
    return createDashboard(options)
  } catch (error) {
    const problem = (error as Partial<OutboxError>).problems?.find(({ path }) => path === 'secret')
    throw problem === undefined ? error : new CliError(`${secretVariable} ${problem.message}.`, exitCodes.usage)
  }
}

/** Browsers do not open the addresses that mean "all". */
function nameInLink(host: string | undefined): string {
  if (host === undefined || host === '0.0.0.0' || host === '::') return 'localhost'
  return isIPv6(host) ? `[${host}]` : host
}

/** The outboxes that `--schemas` or the settings name. Undefined for a single outbox. */
export async function schemasOf(
  { options, config, named }: Context,
  flag: ServedDashboard['schemas'],
): Promise<readonly string[] | undefined> {
  return flag ?? ((options.schema ?? named?.schema) === undefined ? (await config()).schemas : undefined)
}

export function parseSchemas(text: string): string[] {
  const schemas = text.split(',').map((schema) => schema.trim())
  if (schemas.includes('')) throw new InvalidArgumentError('It must be names of schemas, separated by commas.')
  return schemas
}

function parseHost(text: string): string {
  if (isIPv6(text) || /^[\w.-]+$/.test(text)) return text
  throw new InvalidArgumentError('It must be an address or a name of this machine without a port, as in 0.0.0.0.')
}

export function parsePort(text: string): number {
  const port = Number(text)
  if (text.trim() === '' || !Number.isInteger(port) || port < 0 || port > 65_535)
    throw new InvalidArgumentError('It must be a port from 0 to 65535.')
  return port
}

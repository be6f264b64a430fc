import { redact } from '@inorder/core/internal/kit'
import { available, howToInstall, type ServerName, startNats, startPostgres } from '@inorder/harness'
// If the root package depended on this package, turbo would rerun every task after a change to an adapter.
import { type BrokerName, brokerPlans, startBroker } from '../../test/harness/brokers/src/index.ts'

type Variables = Readonly<Record<string, string>>

/** A server that an example may need. */
interface Need {
  /** The servers that must be installed. */
  readonly needs: readonly ServerName[]
  /** Its name in messages. */
  readonly title: string
  /** Variables with its address. An example needs the server if it needs the first variable. */
  readonly variables: readonly [string, ...string[]]
  readonly start: (open: AsyncDisposableStack) => Promise<Variables>
}

function broker(name: BrokerName, ...variables: Need['variables']): Need {
  return { ...brokerPlans[name], variables, start: async (open) => open.use(await startBroker(name)).variables }
}

const needs: readonly Need[] = [
  {
    needs: ['postgres'],
    title: 'PostgreSQL',
    variables: ['DATABASE_URL', 'BILLING_DATABASE_URL', 'NOTIFICATIONS_DATABASE_URL'],
    async start(open) {
      const server = open.use(await startPostgres())
      return {
        DATABASE_URL: server.url(),
        BILLING_DATABASE_URL: await server.createDatabase('billing'),
        NOTIFICATIONS_DATABASE_URL: await server.createDatabase('notifications'),
      }
    },
  },
  broker('redis', 'REDIS_URL'),
  broker('kafka', 'KAFKA_BROKERS'),
  broker('rabbitmq', 'RABBITMQ_URL'),
  // This emulator comes from npm, so the examples for SQS need no Java.
  broker('sns', 'SQS_ENDPOINT', 'SNS_ENDPOINT', 'AWS_ACCOUNT_ID', 'AWS_REGION'),
  {
    needs: ['nats'],
    title: 'NATS',
    variables: ['NATS_URL'],
    start: async (open) => ({ NATS_URL: open.use(await startNats()).url }),
  },
]

/** Variables that no server of this list provides. */
export function unknownVariables(names: readonly string[]): string[] {
  const known = new Set(needs.flatMap(({ variables }) => variables))
  return names.filter((name) => !known.has(name))
}

/** Whether all servers can be started. Prints how to install missing ones. */
export function canStart(names: readonly string[]): boolean {
  return (
    neededBy(names)
      .flatMap((need) => need.needs)
      .filter((server) => !available(server, { own: true })).length === 0
  )
}

function neededBy(names: readonly string[]): Need[] {
  return needs.filter(({ variables: [first] }) => names.includes(first))
}

/**
 * Leaves out the variables of each server whose address is in `env`, and says which addresses the example will take from there.
 *
 * @throws Error if `env` has only some of the variables of a server.
 */
export function withoutGiven(names: readonly string[], env: NodeJS.ProcessEnv, say: (line: string) => void): string[] {
  const isSet = (name: string): boolean => (env[name] ?? '') !== ''
  const given = neededBy(names).flatMap(({ title, variables }) => {
    const [first, needed] = [variables[0], variables.filter((name) => names.includes(name))]
    if (!isSet(first)) return []
    const unset = needed.filter((name) => !isSet(name)).join(' and ')
    if (unset === '') return needed
    throw new Error(
      `--use-env takes ${first}, but this example also needs ${unset}. To let the command start ${title} itself, first run:\n  unset ${first}`,
    )
  })
  for (const name of given) say(`Using ${name}=${redact(env[name] ?? '')}`)
  return names.filter((name) => !given.includes(name))
}

function whatIsMissing({ needs: servers, title }: Need): string[] {
  return servers.flatMap((server) => howToInstall(server) ?? []).map((how) => `${title} cannot be started ${how}`)
}

export interface ExampleServers extends AsyncDisposable {
  /** Addresses of the started servers. */
  readonly variables: Variables
}

/**
 * Starts the servers that provide these variables.
 *
 * @throws Error that says what to install when a server is missing.
 */
export async function startServers(names: readonly string[], say: (line: string) => void): Promise<ExampleServers> {
  const unknown = unknownVariables(names)
  if (unknown.length > 0)
    throw new Error(`No server provides ${unknown.join(' and ')}. Add one to tools/example/servers.ts.`)
  const needed = neededBy(names)
  const missing = needed.flatMap(whatIsMissing)
  if (missing.length > 0) throw new Error(missing.join('\n'))
  const open = new AsyncDisposableStack()
  const variables: Record<string, string> = {}
  try {
    for (const need of needed) {
      say(`Starting ${need.title} …`)
      Object.assign(variables, await need.start(open))
    }
  } catch (error) {
    await open.disposeAsync()
    throw error
  }
  return { variables, [Symbol.asyncDispose]: () => open.disposeAsync() }
}

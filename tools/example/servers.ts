import {
  available,
  createDisposal,
  type Disposal,
  missingPrograms,
  type ServerName,
  startNats,
  startPostgres,
} from '@inorder/harness'
// If the root package depended on this package, turbo would rerun every task after a change to an adapter.
import { type BrokerName, brokerPlans, startBroker } from '../../test/harness/brokers/src/index.ts'

type Variables = Readonly<Record<string, string>>

/** A server that an example may need. */
interface Need {
  /** The servers that must be installed. */
  readonly needs: readonly ServerName[]
  /** Its name in messages. */
  readonly title: string
  /** Variables with its address. It is started if the example needs the first one and the environment does not set it. */
  readonly variables: readonly [string, ...string[]]
  readonly start: (open: Disposal) => Promise<Variables>
}

function broker(name: BrokerName, ...variables: Need['variables']): Need {
  return { ...brokerPlans[name], variables, start: async (open) => open.use(await startBroker(name)).variables }
}

const awsVariables = ['AWS_REGION', 'AWS_ACCESS_KEY_ID', 'AWS_SECRET_ACCESS_KEY']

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
  broker('sns', 'SNS_ENDPOINT', 'SQS_ENDPOINT', 'AWS_ACCOUNT_ID', ...awsVariables),
  broker('sqs', 'SQS_ENDPOINT', ...awsVariables),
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

/** Whether all servers can be started or have an address in the environment. Prints how to install missing ones. */
export function canStart(names: readonly string[]): boolean {
  return (
    neededBy(names)
      .flatMap((need) => need.needs)
      .filter((server) => !available(server, { own: true })).length === 0
  )
}

function neededBy(names: readonly string[]): Need[] {
  const named = needs.filter(({ variables: [first] }) => names.includes(first))
  // The first server that has a variable provides it.
  return named.filter(
    ({ variables: [first] }, index) =>
      named.findIndex(({ variables }) => variables.includes(first)) === index && (process.env[first] ?? '') === '',
  )
}

/** Says how to get a missing server. It names programs, because the names of packages differ between systems. */
function whatIsMissing({ needs: servers, title, variables: [variable] }: Need): string[] {
  const programs = servers.flatMap(missingPrograms)
  if (programs.length === 0) return []
  return [
    `${title} cannot be started without ${programs.join(' and ')} on the PATH. Install them, or set ${variable} to the address of your own server.`,
  ]
}

export interface ExampleServers extends AsyncDisposable {
  /** Addresses of the started servers. */
  readonly variables: Variables
}

/**
 * Starts the servers that the environment does not name.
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
  const open = createDisposal()
  const variables: Record<string, string> = {}
  try {
    for (const need of needed) {
      say(`Starting ${need.title} …`)
      Object.assign(variables, await need.start(open))
    }
  } catch (error) {
    await open.run()
    throw error
  }
  return { variables, [Symbol.asyncDispose]: () => open.run() }
}

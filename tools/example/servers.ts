import {
  available,
  missingPrograms,
  type OwnServer,
  type ServerName,
  startElasticMq,
  startFauxqs,
  startKafka,
  startNats,
  startPostgres,
  startRabbitMq,
  startRedis,
} from '@inorder/harness'

type Variables = Readonly<Record<string, string>>

/** A server that an example may need. */
interface Need {
  /** Absent if npm installs it. */
  readonly server?: ServerName
  /** Its name in messages. */
  readonly title: string
  /** Variables with its address. It is started if the example needs the first one and the environment does not set it. */
  readonly variables: readonly [string, ...string[]]
  readonly start: () => Promise<readonly [server: OwnServer, values: readonly string[]]>
}

const needs: readonly Need[] = [
  {
    server: 'postgres',
    title: 'PostgreSQL',
    variables: ['DATABASE_URL', 'BILLING_DATABASE_URL', 'NOTIFICATIONS_DATABASE_URL'],
    async start() {
      const server = await startPostgres()
      return [
        server,
        [server.url(), await server.createDatabase('billing'), await server.createDatabase('notifications')],
      ]
    },
  },
  {
    server: 'redis',
    title: 'Redis',
    variables: ['REDIS_URL'],
    async start() {
      const server = await startRedis({ appendOnly: true })
      return [server, [server.url]]
    },
  },
  {
    server: 'kafka',
    title: 'Kafka',
    variables: ['KAFKA_BROKERS'],
    async start() {
      const server = await startKafka()
      return [server, [server.broker]]
    },
  },
  {
    server: 'rabbitmq',
    title: 'RabbitMQ',
    variables: ['RABBITMQ_URL'],
    async start() {
      const server = await startRabbitMq()
      return [server, [server.url]]
    },
  },
  {
    title: 'fauxqs, which stands for SNS and SQS',
    variables: [
      'SNS_ENDPOINT',
      'SQS_ENDPOINT',
      'AWS_ACCOUNT_ID',
      'AWS_REGION',
      'AWS_ACCESS_KEY_ID',
      'AWS_SECRET_ACCESS_KEY',
    ],
    async start() {
      const server = await startFauxqs()
      return [server, [server.endpoint, server.endpoint, '000000000000', 'us-east-1', 'any', 'any']]
    },
  },
  {
    server: 'elasticmq',
    title: 'ElasticMQ, which stands for SQS',
    variables: ['SQS_ENDPOINT', 'AWS_REGION', 'AWS_ACCESS_KEY_ID', 'AWS_SECRET_ACCESS_KEY'],
    async start() {
      const server = await startElasticMq()
      return [server, [server.endpoint, 'elasticmq', 'any', 'any']]
    },
  },
  {
    server: 'nats',
    title: 'NATS',
    variables: ['NATS_URL'],
    async start() {
      const server = await startNats()
      return [server, [server.url]]
    },
  },
]

/** Variables that no server of this list provides. */
export function unknownVariables(names: readonly string[]): string[] {
  const known = new Set(needs.flatMap(({ variables }) => variables))
  return names.filter((name) => !known.has(name))
}

/** Whether all servers can be started or have an address in the environment. Prints how to install missing ones. */
export function canStart(names: readonly string[]): boolean {
  return neededBy(names).filter(({ server }) => server !== undefined && !available(server, { own: true })).length === 0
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
function whatIsMissing({ server, title, variables: [variable] }: Need): string[] {
  const programs = server === undefined ? [] : missingPrograms(server)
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
  const running: OwnServer[] = []
  const variables: Record<string, string> = {}
  const stopAll = async (): Promise<void> => {
    await Promise.all(running.map((server) => server.stop()))
  }
  try {
    for (const need of needed) {
      say(`Starting ${need.title} …`)
      const [server, values] = await need.start()
      running.push(server)
      for (const [index, value] of values.entries()) variables[need.variables[index] ?? ''] = value
    }
  } catch (error) {
    await stopAll()
    throw error
  }
  return { variables, [Symbol.asyncDispose]: stopAll }
}

import type { SqlConnector } from '../../contract/sql-client.ts'
import { withConnection } from '../../postgres/connection/connection.ts'
import { listSchemasStatement, readListedSchemas } from '../../postgres/schema/schemas.sql.ts'
import { readFacts } from '../inspect/event-facts.sql.ts'
import { databaseIdentityStatement } from '../verify/shards.sql.ts'
import { type Ask, createAsk } from './ask.ts'
import type { CitusWorker } from './citus-workers.sql.ts'
import {
  type PoolUser,
  poolUsersStatement,
  readableSchemasStatement,
  readServerConnections,
  serverConnectionsStatement,
} from './connections.sql.ts'
import type { DiagnoseSettings } from './diagnose-options.ts'
import type { Found } from './finding.ts'
import { type ConnectionFacts, judgeConnections } from './judge-connections.ts'

/** A statement locks each table that it reads, and a database can have thousands of tenants. */
const schemasPerStatement = 100

interface DatabaseUsers {
  readonly serverId: string
  readonly name: string
  readonly users: readonly PoolUser[]
  readonly unreadSchemas: readonly string[]
}

/** All outboxes and inboxes of a server compete for its connections, so this check reads the relays of all that it can reach. */
export async function lookAtConnections(
  ask: Ask,
  { otherDatabases, statementTimeoutMs }: DiagnoseSettings,
  workers: readonly CitusWorker[],
): Promise<Found[]> {
  const own = await readUsers(ask)
  // The finding says if the server has databases that were not read, so a database that fails can be left out.
  const readOther = (client: SqlConnector): Promise<DatabaseUsers | undefined> =>
    withConnection(client, { timeoutMs: statementTimeoutMs }, (connection) =>
      readUsers(createAsk(connection, statementTimeoutMs)),
    ).catch(() => undefined)
  const onServer = new Map([[own.name, own]])
  for (const other of await Promise.all(otherDatabases.map(readOther)))
    if (other?.serverId === own.serverId && !onServer.has(other.name)) onServer.set(other.name, other)
  const ofOwn = await factsOf(ask, [own])
  return judgeConnections(onServer.size === 1 ? ofOwn : await factsOf(ask, [...onServer.values()]), ofOwn, workers)
}

async function readUsers(ask: Ask): Promise<DatabaseUsers> {
  const [serverId, name] = (await ask(databaseIdentityStatement))[0] as [string, string]
  const schemas = readListedSchemas(await ask(listSchemasStatement(['*'])))
  const allowed = new Set((await ask(readableSchemasStatement(schemas))).map(([schema]) => schema))
  const readable = schemas.filter(({ schema }) => allowed.has(schema))
  const users: PoolUser[] = []
  for (let from = 0; from < readable.length; from += schemasPerStatement)
    users.push(...readFacts<PoolUser>(await ask(poolUsersStatement(readable.slice(from, from + schemasPerStatement)))))
  return {
    serverId,
    name,
    users,
    unreadSchemas: schemas.map(({ schema }) => schema).filter((schema) => !allowed.has(schema)),
  }
}

async function factsOf(ask: Ask, read: readonly DatabaseUsers[]): Promise<ConnectionFacts> {
  const [databases, users] = [read.map(({ name }) => name), read.flatMap((each) => each.users)]
  const [oldestHeartbeatMs = null] = users.flatMap(({ atMs }) => atMs ?? []).sort((a, b) => a - b)
  const server = readServerConnections(await ask(serverConnectionsStatement(oldestHeartbeatMs, databases)))
  return { databases, users, server, unreadSchemas: read.flatMap(({ unreadSchemas }) => unreadSchemas) }
}

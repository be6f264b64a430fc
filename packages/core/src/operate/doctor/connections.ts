import { listSchemasStatement, readListedSchemas } from '../../postgres/schema/schemas.sql.ts'
import { readFacts } from '../inspect/event-facts.sql.ts'
import type { Ask } from './ask.ts'
import {
  type PoolUser,
  poolUsersStatement,
  readableSchemasStatement,
  readServerConnections,
  serverConnectionsStatement,
} from './connections.sql.ts'
import type { Found } from './finding.ts'
import { judgeConnections } from './judge-connections.ts'

/** A statement locks each table that it reads, and a database can have thousands of tenants. */
const schemasPerStatement = 100

/** All outboxes and inboxes of the database compete for the same connections, so this check reads the relays of all of them. */
export async function lookAtConnections(ask: Ask): Promise<Found[]> {
  const schemas = readListedSchemas(await ask(listSchemasStatement(['*'])))
  const allowed = new Set((await ask(readableSchemasStatement(schemas))).map(([schema]) => schema))
  const readable = schemas.filter(({ schema }) => allowed.has(schema))
  const users: PoolUser[] = []
  for (let from = 0; from < readable.length; from += schemasPerStatement)
    users.push(...readFacts<PoolUser>(await ask(poolUsersStatement(readable.slice(from, from + schemasPerStatement)))))
  const [oldestHeartbeatMs = null] = users.flatMap(({ atMs }) => atMs ?? []).sort((a, b) => a - b)
  const server = readServerConnections(await ask(serverConnectionsStatement(oldestHeartbeatMs)))
  const unreadSchemas = schemas.map(({ schema }) => schema).filter((schema) => !allowed.has(schema))
  return judgeConnections(users, server, unreadSchemas)
}

/** What a `pg` client shows of its session. */
interface PgSession {
  readonly processID?: unknown
  readonly connection?: { on?(event: 'commandComplete', listener: (message: { text?: string }) => void): unknown }
}

/**
 * The names that were prepared on each client of the application; null where none may be. Module state, because all
 * outboxes of a pool use the same clients.
 */
const preparedOn = new WeakMap<object, Set<string> | null>()

/** Each outbox has its own statements, and the server keeps some 50 kB for each until the connection ends. */
const mostPrepared = 20

export function mayPrepare(client: object, name: string): boolean {
  const names = preparedOn.get(client)
  if (names === undefined || names === null) return false
  if (names.size < mostPrepared) names.add(name)
  return names.has(name)
}

/**
 * Learns from an answer whether a client may prepare statements. A pooler makes up the process id that it sends at the
 * login, so only a direct connection sees the same one in an answer.
 */
export function noteServerProcess(given: object, processId: unknown): void {
  const client: PgSession = given
  if (processId === undefined || preparedOn.has(client)) return
  const isDirect = processId === String(client.processID) && client.connection?.on !== undefined
  preparedOn.set(client, isDirect ? new Set() : null)
  if (!isDirect) return
  client.connection.on?.('commandComplete', ({ text = '' }) => {
    // pg does not notice that the application removed its statements, and would never prepare them again.
    if (text.startsWith('DEALLOCATE') || text === 'DISCARD ALL') preparedOn.set(client, null)
  })
}

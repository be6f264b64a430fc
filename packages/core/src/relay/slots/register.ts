import { randomUUID } from 'node:crypto'
import { hostname } from 'node:os'
import { inTransaction } from '../../connection/transaction.ts'
import { OutboxError } from '../../contract/errors.ts'
import type { Names } from '../../storage/names.ts'
import {
  forgetDeadStatements,
  overlapStatement,
  readOverlap,
  registerStatements,
  registrationLock,
} from '../../storage/relay/register-relay.ts'
import type { Purger } from '../outcomes/purger.ts'
import type { Session } from '../sessions/session.ts'
import { version } from './version.ts'

export interface Registration {
  readonly names: Names
  readonly group: string
  readonly topics: readonly string[] | null
  readonly leaseMs: number
  readonly purger: Pick<Purger, 'register' | 'deregistration'>
}

/** Registers this relay, in one transaction with the check that no other group serves the same topics. */
export async function registerRelay(
  session: Session,
  { names, group, topics, leaseMs, purger }: Registration,
): Promise<string> {
  const id = `${hostname()}:${String(process.pid)}:${randomUUID().slice(0, 8)}`
  return session.transaction(async (run) => {
    let generation: number | undefined
    const reconnected = (): boolean => generation !== undefined && session.generation !== generation

    async function register(): Promise<void> {
      generation = session.generation
      await run(registrationLock(names))
      const overlap = readOverlap((await run(overlapStatement(names, group, topics))).rows)
      if (overlap !== undefined) {
        throw new OutboxError(
          'TOPICS_OVERLAP',
          `The relay group '${group}' cannot start: the group '${overlap.group}' already publishes ${overlap.topic}, and only one group may publish a topic. Give the groups separate topics, or use the same group name.`,
        )
      }
      for (const statement of forgetDeadStatements(names, group)) await run(statement)
      for (const statement of registerStatements(
        names,
        { id, group, host: hostname(), pid: process.pid, version },
        topics,
        leaseMs,
      )) {
        await run(statement)
      }
      await purger.register(run)
    }

    try {
      await inTransaction({ run, close: () => session.drop() }, {}, register)
      if (reconnected())
        throw new OutboxError('DATABASE_UNREACHABLE', 'The connection was lost while the relay registered.')
      return id
    } catch (error) {
      // Statements after a lost connection ran outside the transaction, or the commit is uncertain: what they left
      // would keep other groups away for a lease.
      if (reconnected()) await run(purger.deregistration(id)).catch(() => session.drop())
      throw error
    }
  })
}

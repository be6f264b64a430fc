import type { PostgresServer } from '@inorder/harness'
import pg from 'pg'
import { type CheckFinding, type CheckId, diagnose, type DiagnoseOptions } from '../../src/entries/doctor.ts'
import { fromPg } from '../../src/index.ts'
import { type OutboxFixture, outboxFixture } from './outbox-fixture.ts'

/** An outbox to break, and a doctor. */
export interface DoctorFixture extends OutboxFixture {
  /** Runs statements as the owner, one at a time. */
  owner(...statements: readonly string[]): Promise<void>
  /** Returns the findings of one check. */
  look(id: CheckId, options?: Partial<DiagnoseOptions>): Promise<CheckFinding[]>
  /** Runs the SQL that a finding proposes. */
  applyFix(finding: CheckFinding | undefined): Promise<void>
}

export async function doctorFixture(server: PostgresServer, schema = 'outbox'): Promise<DoctorFixture> {
  const url = await server.createDatabase()
  const fixture = await outboxFixture(undefined, { url, schema })
  const owner: DoctorFixture['owner'] = async (...statements) => {
    for (const statement of statements) await fixture.pool.query(statement)
  }
  return {
    ...fixture,
    owner,
    async look(id, options = {}) {
      // New sessions, because settings of a database are those that it had when a session began.
      const visit = new pg.Pool({ connectionString: url, max: 3 })
      try {
        const { findings } = await diagnose({ client: fromPg(visit), schema, ...options })
        return findings.filter((finding) => finding.id === id)
      } finally {
        await visit.end()
      }
    },
    async applyFix(finding) {
      if (finding?.fix?.kind !== 'sql') throw new Error(`There is no statement: ${JSON.stringify(finding)}`)
      await owner(...finding.fix.lines)
    },
  }
}

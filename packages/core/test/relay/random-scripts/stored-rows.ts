import type { Database } from './database.ts'

interface StoredRow {
  readonly eventId: string
  readonly status: string
  readonly attempts: number
  readonly requeues: number
  readonly isErased: boolean
  /** It is scheduled for after the script. */
  readonly isPostponed: boolean
}

/** The committed events, by event id. */
export async function storedRows(database: Database): Promise<Map<string, StoredRow>> {
  const rows = await database.query<StoredRow>(
    `select event_id "eventId", status, attempts, requeues, payload is null "isErased",
       status = 'scheduled' and available_at > now() + interval '10 minutes' "isPostponed"
     from outbox.events`,
  )
  return new Map(rows.map((row) => [row.eventId, row]))
}

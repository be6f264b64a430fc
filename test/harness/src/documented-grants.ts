import { readFileSync } from 'node:fs'

export interface DocumentedGrants {
  /** What the roles `shop`, `relay`, `consumer` and `operator` get in the schema `outbox`, with one statement on each line. */
  readonly ofOutbox: string
  /** What an operator needs in addition to run a backfill. */
  readonly ofBackfill: string
  /** The statements of `ofOutbox` for the schema of an inbox, which has no table `brokers`. */
  readonly onInbox: (schema: string) => string
}

/**
 * Reads the grants in SECURITY.md, so that the roles in tests have the same rights as the roles of users.
 * To read the grants of an earlier release, pass the text of that release's SECURITY.md as `page`.
 */
export function documentedGrants(
  page: string = readFileSync(new URL('../../../SECURITY.md', import.meta.url), 'utf8'),
): DocumentedGrants {
  const [ofOutbox = '', ofBackfill = ''] = [...page.matchAll(/```sql\n([\s\S]+?)```/g)].map(([, sql]) => sql)
  return {
    ofOutbox,
    ofBackfill,
    onInbox: (schema) => ofOutbox.replace(/^.*outbox\.brokers.*$/m, '').replaceAll(/\boutbox\b/g, schema),
  }
}

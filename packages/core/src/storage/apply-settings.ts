import type { Statement } from '../contract/sql-client.ts'

/** Settings of PostgreSQL by name. */
export type ServerSettings = Readonly<Record<string, string>>

/** Parameters: $1 names, $2 values. Reads no table. Locks: none. */
export function applySettingsStatement(settings: ServerSettings, scope: 'session' | 'transaction'): Statement {
  return {
    text: `select set_config(name, value, ${String(scope === 'transaction')}) from unnest($1::text[], $2::text[]) settings(name, value)`,
    values: [Object.keys(settings), Object.values(settings)],
  }
}

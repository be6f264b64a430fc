import type { Statement } from '../../contract/sql-client.ts'

/** This setting is `again` in a transaction that repeats the past for a backfill. The triggers of users read it, so it never changes. */
export const repeatSetting = 'inorder.backfill'

export const markRepeatSql: string = `set_config('${repeatSetting}', 'again', true)`
export const isRepeatSql: string = `current_setting('${repeatSetting}', true) = 'again'`

export const markRepeatStatement: Statement = { text: `select ${markRepeatSql}`, values: [] }
export const isRepeatStatement: Statement = { text: `select ${isRepeatSql}`, values: [] }

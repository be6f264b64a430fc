import { available } from '@inorder/harness'
import pg from 'pg'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { countBacklogStatement, memberIdsStatement } from '../../../src/consumer/receive/inbox-state.sql.ts'
import { otherPayloadsStatement } from '../../../src/consumer/receive/store-and-drop-duplicates.sql.ts'
import {
  countOnlyUnreadableStatement,
  newUnreadableStatement,
  unreadableRowsStatement,
} from '../../../src/consumer/receive/unreadable-rows.sql.ts'
import { namesOf } from '../../../src/postgres/schema/names.ts'
import { loadPayloadsStatement } from '../../../src/relay/read/event-row.sql.ts'
import { consumerSql } from '../../support/consumer-fixture.ts'
import { startLaggingPgpool } from '../../support/lagging-pgpool.ts'

const names = namesOf('inbox_billing')

describe.skipIf(!available('pgpool'))('behind Pgpool-II, with a standby that has not received the tables', () => {
  const open = new AsyncDisposableStack()
  let pool: pg.Pool

  beforeAll(async () => {
    const { url } = await startLaggingPgpool(open, { onPrimary: consumerSql })
    pool = new pg.Pool({ connectionString: url })
    open.defer(() => pool.end())
  })
  afterAll(() => open.disposeAsync())

  it('an ordinary read fails, because it reaches the standby', async () => {
    await expect(pool.query(`select id from ${names.table('events')}`)).rejects.toThrow('does not exist')
  })

  it.each([
    ['large payloads', loadPayloadsStatement(names)(['1'])],
    ['the payloads of duplicates', otherPayloadsStatement(names, [])],
    ['the size of the backlog', countBacklogStatement(names, 1)],
    ['the live replicas', memberIdsStatement(names)],
    ['the number of unreadable messages', countOnlyUnreadableStatement(names, 1)],
    ['new unreadable messages', newUnreadableStatement(names, undefined)],
    ['the content of unreadable messages', unreadableRowsStatement(names, ['1'])],
  ])('the statement that reads %s runs on the primary', async (_, { text, values }) => {
    await expect(pool.query(text, [...values])).resolves.toMatchObject({ command: 'SELECT' })
  })
})

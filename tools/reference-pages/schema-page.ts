import { fromPg } from '@inorder/core'
import { createConsumer } from '@inorder/core/consumer'
import type pg from 'pg'
import { inboxMeanings } from './inbox-meanings.ts'
import { migrationLocks } from './migration-locks.ts'
import { type TableMeanings, tableMeanings } from './schema-meanings.ts'

interface Column {
  readonly relname: string
  readonly attname: string
  readonly type: string
  readonly attnotnull: boolean
  readonly value: string | null
}

/** The page shows these words for the default of `event_id`, whose expression is too long for a cell. */
const orderedId = 'a UUID of version 7'

const fullName = ({ relname, attname }: Column): string => `${relname}.${attname}`

/** The page about a migrated outbox, and about an inbox that this function creates. The same migrations always give the same text. */
export async function schemaPage(pool: pg.Pool, schema: string): Promise<string> {
  const columns = await columnsOf(pool, schema)
  const shared = new Set(columns.map(fullName))
  await createConsumer({
    name: 'billing',
    client: fromPg(pool),
    db: pool,
    receiver: { receive: () => Promise.resolve() },
    handlers: { orders: () => undefined },
  }).migrate()
  const inboxColumns = (await columnsOf(pool, 'inbox_billing')).filter((column) => !shared.has(fullName(column)))
  const { rows: functions } = await pool.query<{ signature: string }>(
    `select format('%s.%s(%s) returns %s', $1::text, proname, pg_get_function_arguments(oid), pg_get_function_result(oid)) signature
from pg_proc where pronamespace = $1::regnamespace order by proname`,
    [schema],
  )
  return `# SQL schema

<!-- Written by npm run generate:reference -->

\`outbox.migrate()\` creates these tables, and \`outbox.migrationSql()\` returns the same SQL with their indexes.
The schema is called \`outbox\` unless the option \`schema\` names another. You may read these tables, but change them only through
\`enqueue\`, the SQL functions and operator actions.

${tableSections('##', tableMeanings, columns)}

## Functions

${functions.map(({ signature }) => `\`\`\`text\n${signature.replaceAll(', ', ',\n  ')}\n\`\`\``).join('\n\n')}

\`enqueue\` writes an event from psql, a trigger or another language, in the caller's transaction. \`cancel\` deletes a scheduled event, and
returns whether there was one. While a [rebuild](../topics/backfill.md#emails-and-follow-up-events) repeats the past, they do nothing, and return 0 and false. \`lock_keys\` makes
writers of a key wait for each other, see [serialise writers](ordering.md#serialise-the-writers-of-a-key).
\`check_event\` is the table's own check: it refuses a row that a relay could not publish, and says why.
\`order_by_commit\` is the function of the deferred trigger that keeps [the order of commits](ordering.md#where-the-order-comes-from). It can change
the row id that \`enqueue\` has returned. An inbox has neither that function nor \`cancel\`.

## The inbox of a consumer

\`consumer.migrate()\` creates a schema such as \`inbox_billing\`. It has all the tables above, and these additional columns and tables.

${tableSections('### Inbox:', inboxMeanings, inboxColumns)}

${migrationLocks}
`
}

async function columnsOf(pool: pg.Pool, schema: string): Promise<Column[]> {
  const { rows: columns } = await pool.query<Column>(
    `select relname, attname, format_type(atttypid, atttypmod) "type", attnotnull,
  case when attidentity <> '' then 'identity' when attgenerated <> '' then 'generated'
    when pg_get_expr(adbin, adrelid) ~ 'clock_timestamp.*gen_random_uuid' then '${orderedId}'
    else pg_get_expr(adbin, adrelid) end value
from pg_attribute join pg_class c on c.oid = attrelid left join pg_attrdef on adrelid = attrelid and adnum = attnum
where relnamespace = $1::regnamespace and relkind = 'r' and attnum > 0 and not attisdropped order by relname, attnum`,
    [schema],
  )
  return columns
}

function tableSections(heading: string, meanings: TableMeanings, columns: readonly Column[]): string {
  refuseDifferences(meanings, columns)
  return Object.entries(meanings)
    .map(([table, meaning]) => `${heading} ${table}\n\n${tableText(table, meaning, columns)}`)
    .join('\n\n')
}

/** Every column must have a meaning, and every meaning a column. */
function refuseDifferences(meanings: TableMeanings, columns: readonly Column[]): void {
  const existing = columns.map(fullName)
  const described = Object.entries(meanings).flatMap(([table, meaning]) =>
    Object.keys(meaning.columns).map((column) => `${table}.${column}`),
  )
  const missing = existing.filter((name) => !described.includes(name))
  const unknown = described.filter((name) => !existing.includes(name))
  if (missing.length > 0)
    throw new Error(`Describe these columns in schema-meanings.ts or inbox-meanings.ts: ${missing.join(', ')}.`)
  if (unknown.length > 0)
    throw new Error(`Remove the meanings of these columns, because they do not exist: ${unknown.join(', ')}.`)
}

function tableText(table: string, meaning: TableMeanings[string], columns: readonly Column[]): string {
  const rows = columns
    .filter(({ relname }) => relname === table)
    .map(({ attname, type, attnotnull, value }) => {
      const text = value === null ? '' : ['identity', 'generated', orderedId].includes(value) ? value : `\`${value}\``
      return `| \`${attname}\` | ${type} | ${attnotnull ? '' : 'yes'} | ${text} | ${meaning.columns[attname] ?? ''} |`
    })
  return `${meaning.text}

| Column | Type | Null | Default | Meaning |
| --- | --- | --- | --- | --- |
${rows.join('\n')}`
}

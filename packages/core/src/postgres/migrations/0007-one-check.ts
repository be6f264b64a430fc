import { type Names, quoteBody } from '../schema/names.ts'
import { type Migration, orReplace, withLockTimeout } from './migration.ts'

/** The checks of the first step: name, condition, what it demands, and the value to show. */
const checks = [
  [
    'events_content_type_check',
    'octet_length(content_type) between 1 and 255',
    'content_type must have 1 to 255 bytes',
    'octet_length(content_type)',
  ],
  ['events_created_at_check', 'isfinite(created_at)', 'created_at must be finite', 'created_at'],
  [
    'events_headers_check',
    `(headers = '{}' or jsonb_typeof(headers) = 'object' and not jsonb_path_exists(headers, '$.* ? (@.type() <> "string")'))`,
    'headers must be an object whose values are strings',
    `replace(jsonb_typeof(headers), 'object', 'another value')`,
  ],
  ['events_key_check', 'octet_length(key) <= 1024', 'key must have at most 1024 bytes', 'octet_length(key)'],
  ['events_ordering_check', `ordering in ('key', 'total', 'none')`, 'ordering must be key, total or none', 'ordering'],
  [
    'events_payload_check',
    'octet_length(payload) <= 67108864',
    'payload must have at most 67108864 bytes',
    'octet_length(payload)',
  ],
  [
    'events_status_check',
    `status in ('scheduled', 'pending', 'held', 'published', 'failed')`,
    'status must be scheduled, pending, held, published or failed',
    'status',
  ],
  [
    'events_topic_check',
    'octet_length(topic) between 1 and 255',
    'topic must have 1 to 255 bytes',
    'octet_length(topic)',
  ],
  ['events_type_check', 'octet_length(type) <= 255', 'type must have at most 255 bytes', 'octet_length(type)'],
  [
    'schedule',
    `(case when status = 'scheduled' then available_at is not null and attempts = 0
      else available_at is null or status = 'pending' and attempts > 0 end)`,
    'a scheduled event must have available_at and no attempts, and any other has available_at only as a pending retry',
    `format('status %s, attempts %s, available_at %L', status, attempts, available_at)`,
  ],
] as const

const columns = [
  'topic text',
  'key text',
  'ordering text',
  'type text',
  'payload bytea',
  'content_type text',
  'headers jsonb',
  'status text',
  'attempts integer',
  'available_at timestamptz',
  'created_at timestamptz',
]

/**
 * Moves ten checks of the events into one function. PostgreSQL reads and plans each check again for every statement, but
 * keeps the plan of a function. A refused row has the same SQLSTATE and constraint name as with separate checks.
 *
 * - NOT VALID, because to validate reads the table. The rows that exist have passed the same checks.
 * - Columns and not the whole row, which would load a large payload for each update.
 * - No `set search_path`: it costs time for each row, and the function has no rights of its own.
 * - The first lock stops no writer. It may wait longer than `deadlock_timeout`, because only then does autovacuum give way.
 * - The grant is for databases whose default privileges give new functions to no role.
 */
export const oneCheck: Migration = {
  name: '0007-one-check',
  statements: (names: Names) => [
    `create function ${names.quotedSchema}.check_event(${columns.join(', ')})
returns boolean language plpgsql immutable as ${quoteBody(`
begin
  if (${checks.map(([, condition]) => condition).join('\n    and ')}) is not false then
    return true;
${checks
  .map(
    ([name, condition, demand, value]) => `  elsif not (${condition}) then
    raise check_violation using constraint = '${name}', table = 'events',
      message = concat('new row for relation "events" violates check constraint "${name}": ${demand}, got ', ${value});`,
  )
  .join('\n')}
  end if;
end
`)}`,
    `grant execute on function ${names.quotedSchema}.check_event to public`,
    withLockTimeout('5s', `lock table ${names.table('events')} in share update exclusive mode`),
    `alter table ${names.table('events')}
  ${[...checks.map(([name]) => name), 'valid_event'].map((name) => `drop constraint if exists ${name},`).join('\n  ')}
  add constraint valid_event check (${names.quotedSchema}.check_event(${columns.map((column) => column.split(' ')[0]).join(', ')})) not valid`,
  ],
  again: (names: Names) => oneCheck.statements(names).map(orReplace),
}

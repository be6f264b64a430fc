import { wireNames } from '../../../contract/event.ts'
import type { Statement } from '../../../contract/sql-client.ts'
import type { Names } from '../../../postgres/schema/names.ts'

/** What the 1,000 newest events of a topic have, apart from the headers of a trace. */
export interface LiveEvents {
  readonly keys: readonly string[]
  readonly headers: readonly string[]
}

/** Parameters: $1 the topic. It may read the whole outbox. */
export function liveEventsStatement(names: Names, topic: string): Statement {
  const text = `with newest as (select key, headers from ${names.table('events')} where topic = $1::text order by id desc limit 1000)
select jsonb_build_object('keys', array(select distinct key from newest where key is not null), 'headers', array(
  select distinct name from newest, jsonb_object_keys(headers) name where name not in ('${wireNames.traceparent}', '${wireNames.tracestate}', 'baggage')))`
  return { text, values: [topic] }
}

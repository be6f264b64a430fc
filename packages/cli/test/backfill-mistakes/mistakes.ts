import {
  amountAndTime,
  type Command,
  deleteFrom,
  leavesOutATopic,
  needsTrust,
  type Shape,
  tablesOf,
  tenantHeader,
} from './shapes.ts'

/** A kind of mistake that the guide to backfills says is refused. */
export interface Mistake {
  /** Whether a user can make it in a backfill of this shape. It need not do harm there. */
  readonly fits: (shape: Shape) => boolean
  /** Changes the right command. A mistake in a query is made in the query of `topic`. */
  readonly make: (right: Command, shape: Shape, topic: string) => Partial<Command>
  readonly reason: RegExp
  /** SQL for the consumer's database, to run before the backfill and after it. */
  readonly around?: (table: string) => readonly [before: string, after: string]
}

const always = (): boolean => true
const hasEffects = ({ past }: Shape): boolean => past !== 'waits'

function inQuery(right: string | RegExp, wrong: string, reason: RegExp, fits: Mistake['fits'] = always): Mistake {
  return {
    fits: (shape) => shape.source === 'query' && fits(shape),
    make: ({ topics, queries }, _, topic) => ({
      queries: queries.map((query, at) => (topics[at] === topic ? query.replace(right, wrong) : query)),
    }),
    reason,
  }
}

function inReset(
  wrong: (tables: string[]) => string | undefined,
  reason: RegExp,
  fits: Mistake['fits'] = always,
): Mistake {
  return { fits, make: (_, shape) => ({ reset: wrong(tablesOf(shape)) }), reason }
}

/** Deletes from all tables, but from the last table only the rows of a condition. */
const deleteWhere =
  (condition: string) =>
  (tables: readonly string[]): string =>
    deleteFrom(tables).replace(/;$/, ` where ${condition}`)

export const mistakes = {
  'a typo in a field': inQuery("'amount', ", "'amont', ", /payload\/amount/),
  'a payload as text': inQuery(' as payload', '::text as payload', /expected object, received string/),
  'a time with an offset': inQuery(amountAndTime, "'amount', amount, 'opened', opened", /payload\/opened/),
  'a null in one row': inQuery("'amount', amount", "'amount', case when id <> 17 then amount end", /the key 17\./),
  'a type without a handler': inQuery('.opened', '.opnd', /no handler for events of type/),
  'other keys than the events have': inQuery('id as key', "'id ' || id as key", /none of the \d+ keys/),
  'an unknown column': inQuery(' as payload', ' as payload, null as header', /which no event has/),
  'no column for the headers': inQuery(tenantHeader, '', /has no column headers/, ({ hasHeaders }) => hasHeaders),
  'a query without a row': inQuery(/$/, ' where id < 0', /none of the \d+ keys|returns no row/),
  'a materialized view': inQuery(/$/, '_report', /reads the materialized view/),
  'a foreign table': inQuery(/$/, ' join remote on id > 1', /reads the foreign table/),
  'no query after a backfill from a query': {
    fits: ({ past }) => past === 'queried',
    make: () => ({ queries: [] }),
    reason: /came from a query/,
  },
  'another outbox': { fits: always, make: () => ({ address: 'wrong outbox' }), reason: /lacks|do not name these/ },
  'no reset': inReset(() => undefined, /has already handled events/, hasEffects),
  'a reset that reaches no table': inReset(() => 'select 1', /reaches no table/),
  'a reset that deletes no row': inReset(deleteWhere('id < 0'), /leaves rows/),
  // If the backfill leaves out a topic, the remaining rows could belong to that topic, so no check can know of this mistake.
  'a reset that deletes some rows': inReset(
    deleteWhere('id > 10'),
    /leaves rows/,
    (shape) => hasEffects(shape) && !leavesOutATopic(shape),
  ),
  'a reset that rolls back': inReset((tables) => `${deleteFrom(tables)} rollback`, /The reset failed/),
  'a reset that empties the table of another topic': inReset(
    (tables) => `truncate ${[...new Set([...tables, 'balances', 'cards'])].join(', ')}`,
    /leaves out the topic/,
    leavesOutATopic,
  ),
  'a reset that cascades to a topic that is left out': {
    fits: ({ foreignKey }) => foreignKey !== 'none',
    make: ({ topics, queries }, shape) => ({
      topics: ['accounts'],
      queries:
        topics[0] === 'accounts' ? queries.slice(0, 1) : queries.map((each) => each.replaceAll('cards', 'accounts')),
      reset: `truncate ${tablesOf({ ...shape, topics: ['accounts'] }).join(', ')} cascade`,
    }),
    reason: /the table cards, which it does not name/,
  },
  'a policy that hides rows from the reset': {
    fits: always,
    make: (_, shape) => ({ reset: deleteFrom(tablesOf(shape)), address: 'operator' }),
    around: (table) => [
      `alter table ${table} enable row level security; create policy own on ${table} using (tenant = '1' or id > 10)`,
      `alter table ${table} disable row level security; drop policy own on ${table}`,
    ],
    reason: /row-level security/,
  },
  'a trigger that inserts into an outbox': {
    fits: (shape) => hasEffects(shape) && !needsTrust(shape),
    make: () => ({}),
    around: (table) => [
      `create trigger announce after insert on ${table} for each row execute function announce()`,
      `drop trigger announce on ${table}`,
    ],
    reason: /can enqueue events/,
  },
} satisfies Record<string, Mistake>

export type MistakeName = keyof typeof mistakes
export const mistakeNames = Object.keys(mistakes) as MistakeName[]

import * as fc from 'fast-check'

export type Topic = 'accounts' | 'cards'

/** The consumer, and the right backfill for it. */
export interface Shape {
  /** The topics that the consumer reads. */
  readonly reads: readonly Topic[]
  /** The topics of the backfill. */
  readonly topics: readonly Topic[]
  /** How the table `cards` refers to the table `balances`. */
  readonly foreignKey: 'none' | 'restrict' | 'cascade'
  /** Whether the handler of the accounts also writes the table `owners`. */
  readonly hasOwners: boolean
  readonly hasHeaders: boolean
  /** The consumer has joined late and waits, has handled all events, or has had a backfill from a query. */
  readonly past: 'waits' | 'handled' | 'queried'
  readonly source: 'outbox' | 'query'
  readonly reset: keyof typeof resets
}

/** The tables that the handlers of the backfill's topics write, with children first. */
export const tablesOf = ({ topics, hasOwners }: Pick<Shape, 'topics' | 'hasOwners'>): string[] =>
  topics.toReversed().flatMap((topic) => (topic === 'cards' ? 'cards' : ['balances', ...(hasOwners ? ['owners'] : [])]))

export const deleteFrom = (tables: readonly string[]): string => tables.map((each) => `delete from ${each};`).join(' ')

/** The forms of a right reset. The last two are right only for a consumer that has handled nothing. */
const resets = {
  truncate: (tables) => `truncate ${tables.join(', ')}`,
  'truncate in capitals': (tables) => `TRUNCATE TABLE ${tables.join(', ').toUpperCase()} CASCADE;`,
  deletes: deleteFrom,
  'quoted deletes with a comment': (tables) => `${deleteFrom(tables.map((each) => `"public"."${each}"`))} -- It's $$.`,
  block: (tables) => `do $$ begin ${deleteFrom(tables)} end $$`,
  none: () => undefined,
  'no table': () => 'select 1',
} satisfies Record<string, (tables: readonly string[]) => string | undefined>

export const resetForms = Object.keys(resets) as Shape['reset'][]

export const leavesOutATopic = ({ reads, topics }: Shape): boolean => topics.length < reads.length

/** The guide to backfills names `--trust-reset` for a reset that reaches no table, or that seems to empty the table of another topic. */
export const needsTrust = (shape: Shape): boolean =>
  shape.reset === 'no table' ||
  (shape.reset !== 'none' && leavesOutATopic(shape) && tablesOf(shape).length > shape.topics.length)

/** What a user gives to a backfill. */
export interface Command {
  readonly topics: readonly string[]
  readonly queries: readonly string[]
  readonly reset: string | undefined
  readonly trustReset?: boolean
  /** With `wrong outbox` it names the outbox in the consumer's own database. With `operator` its role is subject to policies. */
  readonly address?: 'wrong outbox' | 'operator'
}

const isoTime = `to_char(opened at time zone 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS"Z"')`
export const amountAndTime = `'amount', amount, 'opened', ${isoTime}`
export const tenantHeader = `, json_build_object('tenant', id % 2) as headers`

export function rightCommand(shape: Shape): Command {
  const { topics, source, hasHeaders } = shape
  const queries = topics.map(
    (topic) => `select id as key, '${topic}.opened' as type, json_build_object('id', id, ${amountAndTime}) as payload
      ${hasHeaders ? tenantHeader : ''} from ${topic}`,
  )
  return { topics, queries: source === 'query' ? queries : [], reset: resets[shape.reset](tablesOf(shape)) }
}

const topicsAndKeys = fc.constantFrom<Pick<Shape, 'reads' | 'topics' | 'foreignKey'>>(
  { reads: ['accounts'], topics: ['accounts'], foreignKey: 'none' },
  { reads: ['accounts', 'cards'], topics: ['accounts'], foreignKey: 'none' },
  ...(['none', 'restrict', 'cascade'] as const).flatMap((foreignKey) => [
    { reads: ['accounts', 'cards'], topics: ['accounts', 'cards'], foreignKey } as const,
    ...(foreignKey === 'restrict' ? [{ reads: ['accounts', 'cards'], topics: ['cards'], foreignKey } as const] : []),
  ]),
)

function hasRightBackfill({ past, source, reset, topics, foreignKey }: Shape): boolean {
  if (past === 'waits') return foreignKey === 'none' || topics.includes('accounts')
  return reset !== 'none' && reset !== 'no table' && (past === 'handled' || source === 'query')
}

export const shapes: fc.Arbitrary<Shape> = fc
  .tuple(
    topicsAndKeys,
    fc.record({
      hasOwners: fc.boolean(),
      hasHeaders: fc.boolean(),
      past: fc.constantFrom('waits', 'handled', 'queried'),
      source: fc.constantFrom('outbox', 'query'),
      reset: fc.constantFrom(...resetForms),
    }),
  )
  .map(([some, others]) => ({ ...some, ...others }))
  .filter(hasRightBackfill)

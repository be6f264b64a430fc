import type { CountedEvents, CountedRow } from '../../storage/operate/count-events.ts'
import type { EventFacts } from '../../storage/operate/event-facts.ts'
import type { TableLock } from '../../storage/operate/verdict-facts.ts'
import { sum } from './facts.ts'

export function amount(count: number, precision: 'exactly' | 'at least', noun: string): string {
  return `${precision === 'exactly' ? '' : 'at least '}${count.toLocaleString('en')} ${noun}${count === 1 ? '' : 's'}`
}

/** Of scheduled and retrying events only one is known to be due. */
export function events(rows: readonly CountedRow[], { more }: CountedEvents): string {
  const isTimed = ({ state }: CountedRow): boolean => state === 'scheduled' || state === 'retrying'
  const isCut = rows.some((row) => (isTimed(row) ? row.count > 1 : row.state === 'failed' ? more.failed : more.inLine))
  return amount(sum(rows.map((row) => (isTimed(row) ? 1 : row.count))), isCut ? 'at least' : 'exactly', 'event')
}

export function eventName({ id, key }: EventFacts): string {
  return `event #${id}${key === null ? '' : ` of the key ${key}`}`
}

/** `the topic a`, `the topics a, b, c and 2 more` */
export function named(noun: string, names: readonly string[]): string {
  const more = names.length > 3 ? ` and ${String(names.length - 3)} more` : ''
  return `the ${noun}${names.length === 1 ? '' : 's'} ${names.slice(0, 3).join(', ')}${more}`
}

export function lockPhrases({ table, mode, pid, granted }: TableLock): {
  readonly error: string
  readonly action: string
} {
  const holder = pid === null ? 'A prepared transaction' : `The process ${String(pid)} of the database`
  return {
    error: `${holder} ${granted ? 'holds' : 'waits for'} a lock on the table ${table} (${mode}).`,
    action: `Wait until it ends, or ${pid === null ? 'find it in pg_prepared_xacts' : `end it with select pg_terminate_backend(${String(pid)})`}.`,
  }
}

import { inlineCommand } from '../../kit/printed-command.ts'
import type { FoundSchema } from '../../postgres/schema/vocabulary.ts'
import type { Evidence } from '../health/problem.ts'

/**
 * Every check of the doctor, as a closed list. Each has a heading in the reference, with its meaning and what to do.
 */
export const checkIds = [
  'schema',
  'remote-rows',
  'schema-drift',
  'hot-statements',
  'vacuum',
  'horizon',
  'idle-transactions',
  'prepared-transactions',
  'replication-slots',
  'publications',
  'durability',
  'id-sequence',
  'clock',
  'rights',
  'relays',
  'relay-versions',
  'relay-settings',
  'relay-publishers',
  'topics',
  'ordering',
  'failed-events',
  'stopped-lanes',
  'retention',
  'inbox-retention',
  'pooler',
  'publisher',
  'connections',
  'disk',
] as const

export type CheckId = (typeof checkIds)[number]

/**
 * - `ok`: checked, without a problem.
 * - `info`: worth knowing, such as a check that could not run.
 * - `warning`: it works, but will be slow, late or lossy in a realistic case.
 * - `error`: events are not published, are out of order, or can be lost.
 */
export type Severity = 'ok' | 'info' | 'warning' | 'error'

/** The fix: SQL statements, in order and each in a separate transaction; command lines; or a sentence. */
export interface Fix {
  readonly kind: 'sql' | 'command' | 'advice'
  readonly lines: readonly string[]
  /** What to know or to check before, for example that the statements delete something that may still be needed. */
  readonly caution?: string
}

/** One finding of one check. */
export interface CheckFinding {
  readonly id: CheckId
  readonly severity: Severity
  readonly what: string
  readonly evidence: Evidence
  /** Absent when there is nothing to do. */
  readonly fix?: Fix
}

/** A finding without the id of its check. */
export type Found = Omit<CheckFinding, 'id'>

export function sql(...lines: readonly string[]): Fix {
  return { kind: 'sql', lines }
}

/** Statements that nobody should run without an explanation. */
export function cautiousSql(caution: string, ...lines: readonly string[]): Fix {
  return { kind: 'sql', lines, caution }
}

export function command(...lines: readonly string[]): Fix {
  return { kind: 'command', lines }
}

export function advice(...lines: readonly string[]): Fix {
  return { kind: 'advice', lines }
}

const restoreAdvice = (target: FoundSchema | undefined): Fix =>
  advice(`Restore it as ${inlineCommand(target, 'migrate sql')} prints it.`)

/** The fix for a part of the schema that differs from its migration. `withTarget` later makes its command name the schema. */
export const asPrinted: Fix = restoreAdvice(undefined)

export function withTarget(found: Found, target: FoundSchema): Found {
  return found.fix === asPrinted ? { ...found, fix: restoreAdvice(target) } : found
}

const ranks: Readonly<Record<Severity, number>> = { ok: 0, info: 1, warning: 2, error: 3 }

/** The worst severity; `ok` for an empty list. */
export function worstOf(findings: readonly { readonly severity: Severity }[]): Severity {
  return findings.reduce<Severity>((worst, { severity }) => (ranks[severity] > ranks[worst] ? severity : worst), 'ok')
}

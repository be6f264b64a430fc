import type { Vocabulary } from '../contract/vocabulary.ts'
import type { SchemaState } from '../storage/schema-state.ts'
import { advice, command, type Found } from './finding.ts'

/** The applied steps of the schema, compared with those that this version knows. */
export interface MigrationStatus {
  /**
   * `missing`: there is no outbox, or its list of steps was deleted. `ahead`: a later version has applied steps that
   * this one does not know.
   */
  readonly state: 'missing' | 'behind' | 'current' | 'ahead'
  /** Applied steps, in order. */
  readonly applied: readonly string[]
  /** Steps of this version that were not applied. */
  readonly missing: readonly string[]
  /** Applied steps that this version does not know. */
  readonly unknown: readonly string[]
}

/** @param applied undefined when there is no outbox. */
export function judgeSteps(known: readonly string[], applied: readonly string[] | undefined): MigrationStatus {
  const ran = applied ?? []
  const missing = known.filter((step) => !ran.includes(step))
  const unknown = ran.filter((step) => !known.includes(step))
  const state = ran.length === 0 ? 'missing' : missing.length > 0 ? 'behind' : unknown.length > 0 ? 'ahead' : 'current'
  return { state, applied: ran, missing, unknown }
}

const migrateUp = command('inorder migrate up')

/** The first of all checks. @param state undefined when there is no outbox, or its settings were deleted. */
export function judgeVersion(
  { schema, outbox, relay }: Vocabulary,
  status: MigrationStatus,
  state: SchemaState | undefined,
): Found[] {
  const found: Found[] = []
  if (status.state === 'missing') {
    const what = `There is no ${outbox} in schema "${schema}".`
    return [{ severity: 'error', what, evidence: { schema, state: status.state }, fix: migrateUp }]
  }
  if (status.missing.length > 0) {
    const what = `The schema is behind this version. Missing migrations: ${status.missing.join(', ')}.`
    found.push({ severity: 'error', what, evidence: { missing: status.missing }, fix: migrateUp })
  }
  if (status.unknown.length > 0) {
    const what = `The schema is ahead: a later version ran ${status.unknown.join(', ')}. This version works with it, but does not use what is new.`
    found.push({
      severity: 'info',
      what,
      evidence: { unknown: status.unknown },
      fix: advice('Update this program to the same version as the others.'),
    })
  }
  if (status.missing.length === 0 && state === undefined) {
    const what = `The settings table has no row: ${relay}s cannot start, and the function enqueue fails.`
    found.push({ severity: 'error', what, evidence: { settings: 0, state: 'missing' }, fix: migrateUp })
  }
  if (state?.hashMatches === false) {
    const what =
      'This server hashes keys differently than when the schema was created (hashtextextended), so keys have moved to other lanes.'
    found.push({
      severity: 'error',
      what,
      evidence: { hashMatches: false },
      fix: advice(`Let the ${outbox} drain on the old server, then migrate a new schema on this one.`),
    })
  }
  return found
}

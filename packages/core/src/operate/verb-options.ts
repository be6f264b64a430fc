import type { Problem } from '../contract/errors.ts'
import {
  flagOption,
  functionOption,
  numberOption,
  objectOption,
  optionProblems,
  type OptionRule,
  type OptionTable,
  type TableOf,
  textOption,
} from '../contract/option-table.ts'
import type { LaterPublished, Released } from '../storage/operate/consequences.ts'
import type { DuplicateRisk } from './consequence.ts'

/** Options of every operator action that changes events. */
export interface VerbOptions {
  /** Whether to report what would change, and write nothing. Default false. */
  readonly dryRun?: boolean
  /** Why, for those who read the audit later: at most 1,024 bytes. Default: none. */
  readonly reason?: string
  /**
   * Events in one transaction. Default 1,000, minimum 1, at most 10,000. Larger ones are slightly faster and keep locks
   * for longer: 1,000 take some 20 ms.
   */
  readonly batchSize?: number
  /** Called during the search, and after each transaction. An error that it throws ends the action. */
  readonly onProgress?: (progress: VerbProgress) => void
  /** Aborting ends the action after the running transaction; another call continues with the rest. */
  readonly signal?: AbortSignal
}

export interface RequeueOptions extends VerbOptions {
  /**
   * Whether to leave out keys of which a later event is published already, so that every key keeps its order. Default
   * false. Reads every event behind the first one, 50,000 in a statement.
   */
  readonly onlyInOrder?: boolean
}

export interface VerbProgress {
  readonly phase: 'search' | 'change'
  /** Events that were read in the search. */
  readonly scanned: number
  readonly matched: number
  readonly changed: number
  readonly skipped: number
}

/** What an operator action did, or would do. */
export interface VerbReport {
  /** UUID of its entry in the audit log. */
  readonly action: string
  readonly dryRun: boolean
  /** False when `signal` aborted first. */
  readonly finished: boolean
  /** Events that match the filter. */
  readonly matched: number
  /** Events that were changed; in a dry run, those that would be. */
  readonly changed: number
  /**
   * Events that stay unchanged because another session has locked them, or one before them in their key. Call again.
   */
  readonly skipped: number
  /** Events of keys that `onlyInOrder` left out. They are not part of `matched`. */
  readonly leftOut?: number
  /** Events that were named by id, or matched at first, and do not exist, do not match, or are in another state. */
  readonly unmatched: number
  /** The given ids or event ids that no event has. They are part of `unmatched`. Absent when there are none. */
  readonly notFound?: readonly string[]
  /**
   * Events of these keys that are already published, although they are behind events that are published now. Absent
   * when the action makes no event pending.
   */
  readonly laterPublished?: LaterPublished
  /** Present when the action publishes events again that are older than an hour, and for every replay in an inbox. */
  readonly duplicateRisk?: DuplicateRisk
  /** Events that a discard unblocks. */
  readonly released?: Released
  /**
   * For the erase of a key in an inbox: unreadable messages that it keeps, among its latest 10,000 failures. They have no key,
   * but may have the same person's data. Absent when there are none.
   */
  readonly unreadable?: number
}

export const reasonRule: OptionRule = textOption({ maxBytes: 1024 })

export const verbTable: TableOf<VerbOptions, 'reason'> = {
  dryRun: { ...flagOption(), default: false },
  reason: reasonRule,
  batchSize: { ...numberOption({ min: 1, max: 10_000 }), default: 1000 },
  onProgress: functionOption(),
  signal: objectOption('aborted', 'addEventListener'),
}

export function verbProblems(options: VerbOptions, more: OptionTable = {}): Problem[] {
  return optionProblems(options, { ...verbTable, ...more })
}

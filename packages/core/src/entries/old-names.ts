import type { PauseFacts } from '../operate/inspect/event-facts.sql.ts'
import type { PauseTarget } from '../operate/actions/pause.sql.ts'
import type { BlockedKey, BlockedKeys } from '../operate/inspect/stopped-lanes.sql.ts'
import type { PauseOptions, PauseReport, ResumeOptions } from '../operate/actions/pause.ts'
import type { BlockedKeysOptions } from '../operate/inspect/lists.ts'

// Types whose names changed. Programs that import the old names still compile.

/** @deprecated Use `PauseOptions`. */
export type HoldOptions = PauseOptions

/** @deprecated Use `PauseReport`. */
export type HoldReport = PauseReport

/** @deprecated Use `ResumeOptions`. */
export type ReleaseOptions = ResumeOptions

/** @deprecated Use `BlockedKeysOptions`. */
export type LanesOptions = BlockedKeysOptions

/** @deprecated Use `PauseTarget`. */
export type HoldTarget = PauseTarget

/** @deprecated Use `PauseFacts`. */
export type HoldFacts = PauseFacts

/** @deprecated Use `BlockedKey`. */
export type StoppedLane = BlockedKey

/** @deprecated Use `BlockedKeys`. */
export type StoppedLanes = BlockedKeys

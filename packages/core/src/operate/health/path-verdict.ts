import { inlineCommand, mapCommands, withLabel } from '../../kit/printed-command.ts'
import { compareTables, keepsNothing } from '../../postgres/schema/vocabulary.ts'
import type { PlaceError, PlaceReading, WatchedPlace } from '../path-places.ts'
import type { Overview } from './overview.ts'
import { toCheckConsumers, toFindMissing } from './phrases.ts'
import type { SecondAdvice, VerdictCause, VerdictProblem } from './problem.ts'
import type { Verdict } from './verdict.ts'

/** One reason why a path is not known to be healthy. Its sentence begins with the name of its place. */
export interface PathProblem extends Omit<VerdictProblem, 'cause' | 'severity'> {
  /** `not-read`: the place gave no answer. `no-evidence`: the place has no problem, but nothing shows that it works. */
  readonly cause: VerdictCause | 'not-read' | 'no-evidence'
  readonly severity: Exclude<Verdict['level'], 'well'>
  /** The consumer that has the problem. It is null for an outbox. */
  readonly consumer: string | null
  readonly schema: string
  /** The label of the place, if it has one. */
  readonly label?: string
  /** When the place was read, by the same clock as `sinceMs`. It is null if the place gave no answer. */
  readonly atMs: number | null
}

/** How a whole path is doing. */
export interface PathVerdict {
  /** The worst severity of the problems. It is `well` only if every place was read, and is well. */
  readonly level: Verdict['level']
  readonly headline: string
  /** For the level `well`: how to check what the verdict cannot see. Commands stand between backticks. */
  readonly action?: string
  /** The worst problems come first. Problems of the same severity keep the order of their places. */
  readonly problems: readonly PathProblem[]
}

type JudgedPlace = PlaceReading<
  Pick<Overview, 'verdict' | 'atMs'> & { readonly counts?: Pick<Overview['counts'], 'shortRetention'> }
>

type ActionOf = (problem: Pick<VerdictProblem, 'action'> & SecondAdvice) => string

/** Joins the overviews that `readPlaces` has read into one verdict. Pure. */
export function pathVerdict(readings: readonly JudgedPlace[]): PathVerdict {
  const outboxes = readings.filter(({ place }) => place.consumer === null)
  const isNothingKept =
    outboxes.length > 0 && outboxes.every(({ value }) => keepsNothing(value?.counts?.shortRetention))
  const actionOf: ActionOf = ({ action, actionIfNothingIsKept = action }) =>
    isNothingKept ? actionIfNothingIsKept : action
  const found = readings.flatMap((reading) => problemsAt(reading, actionOf))
  const problems = (['critical', 'warning', 'unknown'] as const).flatMap((level) =>
    found.filter(({ severity }) => severity === level),
  )
  const [worst] = problems
  if (worst !== undefined) return { level: worst.severity, headline: worst.sentence, problems }
  const places = readings.map(({ place }) => place)
  const names = places.map(({ name }) => name).join(', ')
  return {
    level: 'well',
    headline:
      outboxes.length === 1 ? 'Nothing is stuck in the outbox or in a consumer.' : `Nothing is stuck in: ${names}.`,
    action: proofAdvice(places, isNothingKept ? compareTables : undefined),
    problems,
  }
}

/** The command names all shards, so that a shell which lacks one of them refuses it. */
function proofAdvice(places: readonly WatchedPlace[], otherStep: string | undefined): string {
  const outboxes = places.filter(({ consumer }) => consumer === null)
  const consumer = places.filter((place) => place.consumer !== null).map(({ name }) => name)
  if (consumer.length === 0) return toCheckConsumers(otherStep)
  const [first] = outboxes
  const target = first !== undefined && first.label === undefined ? { ...first.source, isInbox: false } : undefined
  const outbox = outboxes.flatMap(({ label }) => label ?? [])
  return toFindMissing(otherStep ?? `run ${inlineCommand(target, 'verify', { outbox, consumer })}`)
}

function problemsAt(reading: JudgedPlace, actionOf: ActionOf): PathProblem[] {
  if (reading.error !== undefined) return [notReadProblem(reading.place, reading.error)]
  const { place, value } = reading
  const { level, headline, problems } = value.verdict
  const own =
    level === 'unknown'
      ? [{ cause: 'no-evidence', severity: level, sentence: headline, action: '' } as const]
      : problems
  return own.map((problem) => ({
    ...withoutDetails(place),
    ...problem,
    sentence: `${place.name}: ${problem.sentence}`,
    action: labelled(actionOf(problem), place),
    atMs: value.atMs,
  }))
}

/** Says that a place could not be read, and what to check. Pure. */
export function notReadProblem(place: WatchedPlace, { code, message }: PlaceError): PathProblem {
  // The error of a missing schema advises a migration, which would create a second inbox for a mistyped name or URL.
  const isMissing = code === 'SCHEMA_MISSING'
  const error = code === 'SCHEMA_BEHIND' ? labelled(message, place) : message
  return {
    ...withoutDetails(place),
    cause: 'not-read',
    severity: 'critical',
    sentence: `${place.name} cannot be read.`,
    error: isMissing ? null : error,
    action: isMissing
      ? 'Its database does not have its schema. Check its name and its address.'
      : 'Check its database. Until it can be read, nothing is known about its events.',
  }
}

function labelled(advice: string, { source, consumer, label }: WatchedPlace): string {
  return mapCommands(advice, (line) => withLabel(line, { schema: source.schema, isInbox: consumer !== null, label }))
}

function withoutDetails({
  consumer,
  label,
  source,
}: WatchedPlace): Omit<PathProblem, 'cause' | 'severity' | 'sentence' | 'action'> {
  return {
    consumer,
    ...(label !== undefined && { label }),
    schema: source.schema,
    atMs: null,
    sinceMs: null,
    error: null,
    event: null,
    stoppedGroups: [],
  }
}

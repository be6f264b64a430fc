import type { EventFacts, Operator, RecoverEnd, VerbOptions, VerbReport } from '@inorder/core'
import { innermostCause, reasonOf } from '@inorder/core/adapter'
import type { Vocabulary } from '@inorder/core/watch'
import { address } from './links.ts'
import { capital, consequence, type Effect, many } from './words.ts'

/** What a form sends. */
export type Fields = Readonly<Record<string, string>>

/** What an action is going to do, and the page to return to. */
export interface Preview {
  readonly button: string
  readonly text: string
  /** Nothing would change. */
  readonly isVoid: boolean
  readonly back: string
  readonly reason: 'required' | 'optional' | 'none'
  /** It cannot be taken back. */
  readonly isDangerous?: boolean
}

/** To find the cause of 10,000 usual errors takes the server 180 ms. */
export const groupedFailures = 2000

const eventVerbs = ['requeue', 'discard', 'replay', 'skipped', 'now'] as const

export type EventVerb = (typeof eventVerbs)[number]

export function buttonOf(verb: EventVerb, { publish }: Vocabulary): string {
  return capital(
    {
      requeue: 'requeue',
      discard: 'discard',
      replay: `${publish} again`,
      skipped: `${publish} now`,
      now: `${publish} now`,
    }[verb],
  )
}

const isEventVerb = (verb: string | undefined): verb is EventVerb => eventVerbs.includes(verb as EventVerb)

function runVerb(operator: Operator, verb: EventVerb, id: string, options: VerbOptions): Promise<VerbReport> {
  const filter = { ids: [id] }
  if (verb === 'skipped') return operator.replay({ ...filter, skipped: true }, options)
  return verb === 'now' ? operator.reschedule(filter, { ...options, at: 'now' }) : operator[verb](filter, options)
}

/** What an action on one event is going to do, from the report of its dry run or from what `why` knows already. */
export function eventPreview(verb: EventVerb, event: EventFacts, effect: Effect, terms: Vocabulary): Preview {
  return {
    button: buttonOf(verb, terms),
    text: consequence(verb, effect, terms, event),
    isVoid: false,
    back: address('event', { id: event.id }),
    reason: verb === 'discard' ? 'required' : 'optional',
    isDangerous: verb === 'discard',
  }
}

/** Says what the fields ask for; undefined when they make no sense. Changes nothing. */
export async function preview(operator: Operator, fields: Fields, terms: Vocabulary): Promise<Preview | undefined> {
  const { verb, id, topic, key, group } = fields
  if (isEventVerb(verb) && id !== undefined) {
    const report = await runVerb(operator, verb, id, { dryRun: true })
    const { event } = await operator.why({ id })
    if (event !== undefined && report.matched > 0) return eventPreview(verb, event, report, terms)
    const text = `Event #${id} is in a state in which this does nothing. It may have changed a moment ago.`
    return { button: buttonOf(verb, terms), text, isVoid: true, back: address('event', { id }), reason: 'none' }
  }
  if (verb === 'recover' && group !== undefined) {
    const report = await operator.recover({ fingerprint: group }, { dryRun: true })
    const { groups } = await operator.failures({ limit: groupedFailures })
    const example = groups.find(({ fingerprint }) => fingerprint === group)?.example ?? null
    const cause = example === null ? '' : `The latest one failed with "${innermostCause(example).slice(0, 300)}".`
    const text = `${consequence('requeue', report, terms)}${report.matched === 1 ? '' : ` One event goes first. The others follow when it is ${terms.published}, and the first that fails again stops them.`} ${cause}`
    return { button: 'Requeue', text, isVoid: report.matched === 0, back: 'failures', reason: 'optional' }
  }
  if ((verb === 'pause' || verb === 'resume') && topic !== undefined) {
    const target = key === undefined ? { topic } : { topic, key }
    const { changed, warning = 'Nothing is lost.' } =
      verb === 'pause'
        ? await operator.pause(target, { reason: 'preview', dryRun: true })
        : await operator.resume(target, { dryRun: true })
    const what = key === undefined ? `the topic ${topic}` : `the key ${key}`
    const text =
      verb === 'pause'
        ? `Stop ${terms.publishing} ${what} until someone resumes it. ${warning}`
        : `Continue to ${terms.publish} ${what}, in order.`
    return {
      button: verb === 'pause' ? 'Pause' : 'Resume',
      text: changed ? text : `Nothing to do: ${what} is ${verb === 'pause' ? 'already paused' : 'not paused'}.`,
      isVoid: !changed,
      back: key === undefined ? 'blocked' : address('key', { topic, key }),
      reason: verb === 'pause' ? 'required' : 'none',
    }
  }
  return undefined
}

/** Does what was previewed, and says what happened. */
export async function act(
  operator: Operator,
  fields: Fields,
  recoveries: Recoveries,
  terms: Vocabulary,
): Promise<string> {
  const { verb, id = '', topic = '', key, group = '', reason = '' } = fields
  const given = reason.trim() === '' ? {} : { reason: reason.trim().slice(0, 300) }
  if (isEventVerb(verb)) {
    const { changed, skipped } = await runVerb(operator, verb, id, given)
    if (changed > 0)
      return verb === 'discard'
        ? `Event #${id} was deleted.`
        : `Event #${id} is queued. The ${terms.relay} ${terms.publishes} it next.`
    return skipped > 0
      ? 'Nothing was changed, because another session has locked the event. Try again.'
      : 'Nothing was changed: the event is in another state now.'
  }
  const target = key === undefined ? { topic } : { topic, key }
  if (verb === 'pause')
    return (await operator.pause(target, { reason: 'from the dashboard', ...given })).changed
      ? 'Paused.'
      : 'It was paused already.'
  if (verb === 'resume') return (await operator.resume(target)).changed ? 'Resumed.' : 'It was not paused.'
  recoveries.start(operator, group, given, terms)
  return 'The first event is queued. The page Failures shows how it goes.'
}

/** Groups of failed events that are being requeued, and how that is going. They end with this process. */
export interface Recoveries {
  start(operator: Operator, group: string, options: { readonly reason?: string }, terms: Vocabulary): void
  /** A sentence about the latest requeue of a group. */
  state(group: string): string | undefined
  close(): void
}

const endingsOf = ({ published, relay }: Vocabulary): Readonly<Record<RecoverEnd, string>> => ({
  done: `All of them are ${published}.`,
  nothing: 'No event of this group has failed any more.',
  'failed again': 'It stopped, because an event failed again.',
  'no answer': `It stopped, because the ${relay}s did not answer in time.`,
  aborted: 'It was stopped.',
  'dry run': '',
})

export function createRecoveries(): Recoveries {
  const states = new Map<string, string>()
  const running = new Set<string>()
  const closed = new AbortController()
  return {
    start(operator, group, options, terms) {
      if (running.has(group)) return
      running.add(group)
      states.set(group, 'Requeuing the first event.')
      operator
        .recover(
          { fingerprint: group },
          {
            ...options,
            signal: closed.signal,
            onProgress({ published, requeued }) {
              states.set(
                group,
                `${published} of ${many({ count: requeued, more: false }, 'requeued event')} ${requeued === 1 ? 'is' : 'are'} ${terms.published}.`,
              )
            },
          },
        )
        .then(({ end, published }) => {
          states.set(
            group,
            `${many({ count: published, more: false }, 'event')} ${terms.published}. ${endingsOf(terms)[end]}`,
          )
        })
        .catch((error: unknown) => {
          states.set(group, `It stopped: ${reasonOf(error)}`)
        })
        .finally(() => running.delete(group))
    },
    state: (group) => states.get(group),
    close() {
      closed.abort()
    },
  }
}

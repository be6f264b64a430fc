import type { Counts } from '@inorder/core'
import { fineSpan, waitingSentence, waysOn } from '@inorder/core/internal'
import type { BackfillFacts } from '@inorder/core/internal/tools'
import type { VerdictProblem } from '@inorder/core/watch'
import { given, type Html, html } from '../html.ts'
import { address } from '../links.ts'
import { card, table } from '../parts.ts'
import type { Place } from '../place.ts'
import { capital, many } from '../words.ts'

// These parts show what a consumer waits for. None has a button, because only a deployment or a backfill can end a wait safely.

const shownWaits = 20

/** The body of a late consumer's card: how many events wait, and the ways on. */
export function lateStartPart(
  { topic, consumer, events }: NonNullable<VerdictProblem['lateStart']>,
  folder = '',
): Html {
  const link = html`<a href="${address('events', { state: 'blocked', topic }, folder)}">${capital(many(events, 'event'))}</a>`
  return html`<p>${events.count > 0 && html`${link} ${events.count === 1 ? 'waits' : 'wait'} in the inbox. `}Nothing is lost. Choose one of these three ways to continue.</p>
<ul class="ways">${waysOn(topic, consumer).map(({ lead, code, note }) => html`<li><p>${lead}:</p><pre>${given(code, code.length)}</pre><small>${note}</small></li>`)}</ul>`
}

/** The number of events for each type without a handler, and for each topic that waits. */
export function waitsCard({ waits = [] }: Counts, folder: string): Html | false {
  const rows = table(
    'Waiting events',
    waits.slice(0, shownWaits),
    [
      { title: 'what', of: (each) => given(capital(waitingSentence(each)), 400) },
      {
        title: 'list',
        of: ({ topic, type }) =>
          html`<a class="long" href="${address('events', { state: 'blocked', topic, ...(type !== null && { type }) }, folder)}">${given(topic)}</a>`,
      },
      { title: 'oldest', of: ({ ageMs }) => fineSpan(ageMs), isNumber: true },
    ],
    '',
  )
  const further =
    waits.length > shownWaits && html`<p>${waits.length - shownWaits} more kinds of event are not listed.</p>`
  return waits.length > 0 && card('Waiting events', html`${rows}${further}`)
}

/** A bar without a value moves to and fro, which stands for copies that were too many to count. */
export function backfillsCard(backfills: readonly BackfillFacts[], place: Place): Html | false {
  const bars = backfills.map(
    ({ topic, copied, handled }) =>
      html`<p><label>${given(topic)}: ${handled?.toLocaleString('en') ?? 'an unknown number'} of ${many({ count: copied, more: false }, 'copied event')} handled <progress max="${copied}"${handled !== null && html` value="${handled}"`}></progress></label></p>`,
  )
  return bars.length > 0 && card(html`Backfill${place.consumer !== null && html` of ${given(place.name)}`}`, bars)
}

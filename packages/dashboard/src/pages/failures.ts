import type { FailureGroup, FailureGroups, Operator } from '@inorder/core'
import { commandFor, isErased, isEvent, plural } from '@inorder/core/internal'
import type { Vocabulary } from '@inorder/core/watch'
import { applies, askedMs, groupedFailures } from '../actions.ts'
import { given, type Html, html } from '../html.ts'
import { actionLink, eventLink } from '../links.ts'
import { ago, card, cause, table } from '../parts.ts'
import type { Place } from '../place.ts'
import type { Recovery } from '../recoveries.ts'

interface Failures extends FailureGroups {
  /** The fingerprints of the groups whose requeue the page offers. */
  readonly offered: ReadonlySet<string>
}

const hasEvents = ({ topics }: FailureGroup): boolean => topics.some((topic) => isEvent({ topic }))

export async function readFailures(operator: Operator, readOnly: boolean): Promise<Failures> {
  const found = await operator.failures({ limit: groupedFailures })
  const [offered, signal] = [new Set<string>(), AbortSignal.timeout(askedMs)]
  for (const each of readOnly ? [] : found.groups.filter(hasEvents)) {
    if (isErased({ lastError: each.example })) continue
    // Nothing overtakes a held event, so only a group without one needs the question.
    if (
      each.held > 0 ||
      signal.aborted ||
      (await applies(operator, { verb: 'recover', group: each.fingerprint }, signal))
    )
      offered.add(each.fingerprint)
  }
  return { ...found, offered }
}

function errorsOf({ example, texts, otherTexts }: FailureGroup): Html {
  return html`${cause(example, 300)}${texts > 1 && html`<br><small>This row has ${plural(texts, 'different text')}, such as:${otherTexts.map((text) => html`<br>${cause(text)}`)}</small>`}`
}

export function failureList(
  { groups, unlisted, isCut, more, offered }: Failures,
  { recoveries, folder, label }: Place,
  terms: Vocabulary,
): Html {
  const requeues = recoveries.latest()
  const isInRow = ({ group, isDone }: Recovery): boolean =>
    isDone !== true && groups.some(({ fingerprint }) => fingerprint === group)
  const others = requeues.filter((each) => !isInRow(each))

  function outcomeOf({ group, sentence, stop = '', atOnce }: Recovery): Html {
    const command = atOnce !== undefined && commandFor({ ...terms, label }, 'requeue', { group, canary: atOnce })
    return html`${given(`${sentence} ${stop}`.trim(), 600)}${command && html` To requeue them all at once, run <code>${command}</code>`}`
  }

  function earlierOutcomeOf(each: Recovery): Html {
    return each.stop === undefined || more
      ? outcomeOf(each)
      : html`${given(each.sentence)} No event has this error any more.`
  }

  function actionOf(each: FailureGroup): Html {
    const { fingerprint, lastId: id } = each
    if (!hasEvents(each)) return eventLink({ id }, folder, 'Show the message')
    const state = requeues.filter(isInRow).find(({ group }) => group === fingerprint)
    const action = offered.has(fingerprint)
      ? actionLink('Requeue …', { verb: 'recover', group: fingerprint }, folder)
      : eventLink({ id }, folder, 'Show what you can do')
    return html`${state && outcomeOf(state)} ${action}`
  }

  return html`${
    others.length > 0 &&
    card(
      'Latest requeues',
      html`${others.map((each) => html`<p>${earlierOutcomeOf(each)} ${cause(each.example, 300)}</p>`)}`,
    )
  }<section class="card">${table(
    'Failures by cause',
    groups,
    [
      { title: 'events', of: ({ failed }) => failed, isNumber: true },
      { title: 'latest error', of: errorsOf },
      { title: 'latest event', of: ({ lastId }) => eventLink({ id: lastId }, folder) },
      { title: 'topics', of: ({ topics }) => given(topics.join(', ')) },
      { title: 'last', of: ({ lastFailedAtMs }) => ago(lastFailedAtMs, Date.now()) },
      { title: '', of: actionOf },
    ],
    `This ${terms.outbox} has no failed or held event.`,
  )}${unlisted.groups > 0 && html`<p>This page does not list ${plural(unlisted.events, 'further event')} in ${plural(unlisted.groups, 'smaller group')}. Filter the <a href="${folder}events?state=held">held</a> or <a href="${folder}events?state=failed">failed</a> events by their error to find them.</p>`}${isCut && html`<p>Only the latest 2,000 failures are counted here.</p>`}</section>`
}

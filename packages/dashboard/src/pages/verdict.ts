import { OutboxError } from '@inorder/core'
import type { Verdict, VerdictProblem, Vocabulary } from '@inorder/core/watch'
import { reasonOf } from '@inorder/core/adapter'
import { fineSpan } from '@inorder/core/wording'
import { given, type Html, html } from '../html.ts'
import { address } from '../links.ts'
import { badge, errorChain, type Tone, withCode } from '../parts.ts'
import { time } from '../words.ts'

export const levels: Readonly<Record<Verdict['level'], { readonly name: string; readonly tone: Tone }>> = {
  critical: { name: 'Critical', tone: 'bad' },
  warning: { name: 'Warning', tone: 'warn' },
  unknown: { name: 'Unknown', tone: 'quiet' },
  well: { name: 'Well', tone: 'good' },
}

export function levelBadge(level: Verdict['level']): Html {
  return badge(levels[level].name, levels[level].tone)
}

/** The verdict: its first problem as the headline of the page, and the others below. */
export function verdictPart({ level, headline, problems }: Verdict, atMs: number, evidence: string): Html {
  if (problems.length === 0)
    return html`<section class="verdict ${levels[level].tone}"><div class="line">${levelBadge(level)}<h1>${headline}</h1></div><p>${evidence}</p></section>`
  return html`${problems.map((problem, index) => {
    const { severity, sentence, sinceMs, error, report, action } = problem
    return html`<section class="verdict ${levels[severity].tone}${index > 0 && ' minor'}"><div class="line">${levelBadge(severity)}${index === 0 ? html`<h1>${given(sentence)}</h1>` : html`<h2>${given(sentence)}</h2>`}
${sinceMs !== null && html`<small>for ${fineSpan(atMs - sinceMs)}, since ${time(sinceMs)}</small>`}</div>
${error !== null && html`<p class="error">${errorChain(report === undefined ? error : `${report} < ${error}`)}</p>`}<p>${withCode(action)} ${nextStep(problem)}</p></section>`
  })}`
}

function nextStep({ cause, event }: VerdictProblem): Html | false {
  if (cause === 'failed') return html`<a href="failures">Open the failures</a>`
  if (cause === 'paused') return html`<a href="blocked">Open the pauses</a>`
  if (cause === 'skipped') return html`<a href="${address('events', { state: cause })}">Open the skipped events</a>`
  return (
    event !== null &&
    html`<a href="${address('event', { id: event })}">Open ${cause === 'unreadable' ? 'message' : cause === 'damage' ? 'report' : 'event'} #${event}</a>`
  )
}

/** In place of the verdict, when the outbox cannot be read. */
export function unreadPart(error: unknown, explanation: string, terms: Vocabulary): Html {
  return html`<section class="verdict bad"><div class="line">${levelBadge('critical')}<h1>${unreadHeadline(error, terms)}</h1></div>
<p class="error">${given(reasonOf(error), 1000)}</p><p>${given(explanation, 600)}</p></section>`
}

export function unreadHeadline(error: unknown, { outbox }: Vocabulary): string {
  const isSilent = error instanceof OutboxError && error.code === 'DATABASE_UNREACHABLE'
  return isSilent ? 'The database does not answer now.' : `The ${outbox} cannot be read.`
}

import { OutboxError } from '@inorder/core'
import { reasonOf } from '@inorder/core/adapter'
import { type Verdict, type VerdictCause, vocabularyOf } from '@inorder/core/watch'
import { plural } from '@inorder/core/wording'
import { given, type Html, html, type Part } from '../html.ts'
import type { PageParts } from '../layout.ts'
import { folderOf } from '../links.ts'
import type { Latest, Look } from '../look.ts'
import { figure } from '../words.ts'
import { countedStates } from './events.ts'
import { levelBadge, levels, problemsPart, type ShownProblem, unreadPlace, worstFirst } from './verdict.ts'

/** The outbox or a consumer, with the latest look at it. */
export interface Station extends Latest {
  readonly name: string
  readonly schema: string
}

/** An old look is no evidence. */
const current = ({ look, error }: Station): Look | undefined => (error === undefined ? look : undefined)

/** The top of the first page: the problems of all places, then outbox, broker and consumers in a row. */
export function pathPart(outbox: Station, consumers: readonly Station[]): Pick<PageParts, 'title' | 'body'> {
  const found = [...problemsOf(outbox, ''), ...consumers.flatMap((each) => problemsOf(each, folderOf(each.schema)))]
  const well: ShownProblem = {
    severity: 'well',
    sentence: 'Neither the outbox nor a consumer has a problem.',
    action: 'To prove that the broker has lost no event, run `inorder verify --consumer NAME=URL`.',
  }
  return {
    title: levels[(worstFirst(found)[0] ?? well).severity].name,
    body: html`${problemsPart(found.length === 0 ? [well] : found)}
<ol class="path" aria-label="From commit to effect"><li>${stationCard(outbox, 'events')}</li><li>${brokerCard(outbox, consumers)}</li>
<li>${consumers.map((each) => stationCard(each, `${folderOf(each.schema)}now`))}</li></ol>`,
  }
}

function problemsOf(station: Station, folder: string): ShownProblem[] {
  const [{ name, error }, look] = [station, current(station)]
  if (look === undefined)
    return [unreadPlace(name, { message: reasonOf(error), code: error instanceof OutboxError ? error.code : null })]
  const { level, headline, problems } = look.verdict
  if (level === 'unknown') return [{ severity: level, sentence: `${name}: ${headline}`, action: '' }]
  return problems.map((problem) => ({ ...problem, sentence: `${name}: ${problem.sentence}`, atMs: look.atMs, folder }))
}

function placeCard(title: Part, level: Verdict['level'], lines: readonly string[]): Html {
  return html`<section class="card ${levels[level].tone}"><div class="line"><h2>${title}</h2>${levelBadge(level)}</div>${lines.map((line) => html`<small>${line}</small>`)}</section>`
}

function stationCard(station: Station, page: string): Html {
  const [title, look] = [html`<a class="plain" href="${page}">${given(station.name)}</a>`, current(station)]
  if (look === undefined) return placeCard(title, 'critical', ['Cannot be read'])
  const { counts, relays, verdict, timeline, isInbox } = look
  const { outbox, relay, published } = vocabularyOf({ schema: station.schema, isInbox })
  const open = countedStates.flatMap((state) => (counts[state].count === 0 ? [] : `${figure(counts[state])} ${state}`))
  const perMinute = Math.round([...timeline.perMinute.values()].reduce((total, each) => total + each, 0))
  return placeCard(title, verdict.level, [
    open.join(', ') || `No event waits in the ${outbox}`,
    `${plural(relays.length, relay)}, ${perMinute.toLocaleString('en')} ${published} a minute`,
  ])
}

/** The dashboard has no connection to the broker. It shows what relays and replicas report about it. */
function brokerCard(outbox: Station, consumers: readonly Station[]): Html {
  const reported = (station: Station, causes: readonly VerdictCause[]): ShownProblem[] =>
    current(station)?.verdict.problems.filter(({ cause }) => causes.includes(cause)) ?? []
  const [worst] = worstFirst([
    ...reported(outbox, ['unavailable']),
    ...consumers.flatMap((each) => reported(each, ['not-receiving', 'shared-group', 'stalled', 'damage'])),
  ])
  const waiting = consumers.map((each) => ({
    name: each.name,
    messages: current(each)?.atBroker?.toLocaleString('en'),
  }))
  return placeCard(
    'Broker',
    worst?.severity ?? (waiting.every(({ messages }) => messages !== undefined) ? 'well' : 'unknown'),
    waiting.map(({ name, messages = 'unknown' }) => `Waiting for ${name}: ${messages}`),
  )
}

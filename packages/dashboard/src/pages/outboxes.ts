import type { Verdict } from '@inorder/core/watch'
import { given, html } from '../html.ts'
import type { PageParts } from '../layout.ts'
import type { JudgedOutbox } from '../outboxes.ts'
import { ago, badge, cause, heading, table } from '../parts.ts'
import { many, messageOf } from '../words.ts'
import { levelBadge, levels, unreadHeadline } from './verdict.ts'

const shown = 100
const order = Object.keys(levels)

function levelOf({ verdict, error }: JudgedOutbox): Verdict['level'] {
  return error === undefined ? (verdict?.level ?? 'unknown') : 'critical'
}

/** The choice of an outbox: the worst first, then those that are not checked yet. */
export function outboxesPage(all: readonly JudgedOutbox[], name: string): PageParts {
  const nowMs = Date.now()
  const rank = (outbox: JudgedOutbox): number =>
    outbox.readAtMs === undefined ? 1.5 : Math.min(2, order.indexOf(levelOf(outbox)))
  const matching = all.filter(({ schema }) => schema.includes(name)).sort((a, b) => rank(a) - rank(b))
  const unread = all.filter(({ readAtMs }) => readAtMs === undefined).length
  const sick = all.filter((outbox) => rank(outbox) <= 1).length
  const [count, have] = [all.length.toLocaleString('en'), sick === 1 ? 'has' : 'have']
  return {
    title: 'Outboxes',
    isLive: true,
    readAtMs: Math.min(nowMs, ...all.map(({ readAtMs = nowMs }) => readAtMs)),
    body: html`${heading('Outboxes', `${sick} of ${count} ${have} a problem.${unread > 0 ? ` Not checked yet: ${unread}.` : ''}`)}
<section class="card"><form class="filters" action="outboxes"><label>Schema contains<input name="name" value="${name}" autocomplete="off"></label><button>Filter</button></form>
${table(
  'Outboxes',
  matching.slice(0, shown),
  [
    { title: 'schema', of: ({ schema }) => html`<a href="~${encodeURIComponent(schema)}/now">${given(schema)}</a>` },
    {
      title: 'verdict',
      of: (outbox) => (outbox.readAtMs === undefined ? badge('Not checked', 'quiet') : levelBadge(levelOf(outbox))),
    },
    {
      title: 'why',
      of: ({ verdict, error }) =>
        error === undefined
          ? verdict !== undefined && html`${given(verdict.headline)} ${cause(verdict.problems[0]?.error)}`
          : html`${unreadHeadline(error)} ${cause(messageOf(error))}`,
    },
    { title: 'checked', of: ({ readAtMs }) => ago(readAtMs ?? null, nowMs), isNumber: true },
  ],
  'No outbox has such a name.',
)}${matching.length > shown && html`<p>${many({ count: matching.length - shown, more: false }, 'more name')} would follow. Filter to find one.</p>`}</section>`,
  }
}

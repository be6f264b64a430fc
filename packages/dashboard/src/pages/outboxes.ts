import type { Verdict } from '@inorder/core/watch'
import { vocabularyOf } from '@inorder/core/internal/tools'
import { reasonOf } from '@inorder/core/internal/kit'
import { folderOf } from '../folders.ts'
import { given, type Html, html } from '../html.ts'
import type { PageParts } from '../layout.ts'
import { address } from '../links.ts'
import type { JudgedOutbox } from '../outboxes.ts'
import { ago, badge, cause, heading, table } from '../parts.ts'
import { many } from '../words.ts'
import { levelBadge, levels, unreadHeadline } from './verdict.ts'

const shown = 100
const order = Object.keys(levels)

function levelOf({ verdict, error }: JudgedOutbox): Verdict['level'] {
  return error === undefined ? (verdict?.level ?? 'unknown') : 'critical'
}

/** The event of the first problem, so that its button is one click away. */
function eventOf(schema: string, { problems: [first] }: Verdict): Html | false {
  const id = first?.event ?? null
  return id !== null && html`<a href="${folderOf(schema)}${address('event', { id })}">Open #${id}</a>`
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
  const title = all.some(({ schema }) => vocabularyOf({ schema }).isInbox) ? 'Outboxes and inboxes' : 'Outboxes'
  return {
    title,
    isLive: true,
    readAtMs: Math.min(nowMs, ...all.map(({ readAtMs = nowMs }) => readAtMs)),
    body: html`${heading(title, `${sick} of ${count} ${have} a problem.${unread > 0 ? ` Not checked yet: ${unread}.` : ''}`)}
<section class="card"><form class="filters" action="outboxes"><label>Schema contains<input name="name" value="${name}" autocomplete="off"></label><button>Filter</button></form>
${table(
  title,
  matching.slice(0, shown),
  [
    { title: 'schema', of: ({ schema }) => html`<a href="${folderOf(schema)}now">${given(schema)}</a>` },
    {
      title: 'verdict',
      of: (outbox) => (outbox.readAtMs === undefined ? badge('Not checked', 'quiet') : levelBadge(levelOf(outbox))),
    },
    {
      title: 'why',
      of: ({ schema, verdict, error }) =>
        error === undefined
          ? verdict !== undefined &&
            html`${given(verdict.headline)} ${cause(verdict.problems[0]?.error)} ${eventOf(schema, verdict)}`
          : html`${unreadHeadline(error, vocabularyOf({ schema }))} ${cause(reasonOf(error))}`,
    },
    { title: 'checked', of: ({ readAtMs }) => ago(readAtMs ?? null, nowMs), isNumber: true },
  ],
  'No outbox has such a name.',
)}${matching.length > shown && html`<p>${many({ count: matching.length - shown, more: false }, 'more name')} would follow. Filter to find one.</p>`}</section>`,
  }
}

import { createHash } from 'node:crypto'
import { given, type Html, html } from './html.ts'
import { script } from './script.ts'
import { style } from './style.ts'
import { time } from './words.ts'

const pages = {
  now: 'Now',
  events: 'Events',
  blocked: 'Blocked keys',
  failures: 'Failures',
  activity: 'Activity',
} as const

/** Browsers keep style and script for an hour, but not those of another version. */
const version = createHash('sha256').update(style).update(script).digest('hex').slice(0, 8)

export interface PageParts {
  readonly title: string
  readonly body: Html
  /** What is marked in the navigation. */
  readonly page?: keyof typeof pages
  /** What the visitor searched for. */
  readonly query?: string
  /** When its figures were read, by the clock of this process. A page without figures has none. */
  readonly readAtMs?: number | undefined
  /** Whether it refreshes itself. A page with an action never does: its button must not change under a hand. */
  readonly isLive?: boolean
}

/** Which outbox a page shows. */
export interface Whereabouts {
  /** Undefined until the database has answered. */
  readonly database?: string | undefined
  /** Undefined on a page about all outboxes. */
  readonly schema?: string | undefined
  /** Shown in place of the schema, which shards have in common. */
  readonly name?: string
  /** The page above a schema: the choice among many, or the path that leads to a consumer. */
  readonly parent?: 'outboxes' | 'now'
}

/** A whole document. Links are relative to the folder that all pages are in, so any path and proxy works. */
export function layout(
  { title, body, page, query = '', readAtMs, isLive = false }: PageParts,
  place: Whereabouts,
): string {
  const subject = place.name ?? place.schema
  const names = [place.database, subject].filter((name) => name !== undefined).join(' / ')
  return html`<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8"><meta name="viewport" content="width=device-width"><meta name="color-scheme" content="light dark">
<title>${[title, names, 'Inorder'].filter((part) => part !== '').join(' · ')}</title>
<link rel="icon" href="icon.svg"><link rel="stylesheet" href="style.css?${version}"><script src="script.js?${version}" defer></script>
</head>
<body${isLive && html` data-live`}>
<header>
<div class="top"><div><a class="brand" href="now">Inorder</a>${placeName(place)}
${subject !== undefined && html`<form action="search" role="search"><input type="search" name="q" value="${query}" required aria-label="Event id, key, topic, type or words of an error" placeholder="Event id, key, topic, type or error"><button>Find</button></form>`}</div></div>
<div class="tabs"><div><nav aria-label="Pages">${
    subject === undefined
      ? place.parent !== undefined && html`<a href="outboxes" aria-current="page">Outboxes</a>`
      : Object.entries(pages).map(
          ([name, text]) => html`<a href="${name}"${name === page && html` aria-current="page"`}>${text}</a>`,
        )
  }</nav>${readAtMs === undefined ? html`<span id="age"></span>` : html`<span id="age" data-ms="${Date.now() - readAtMs}">Figures of ${time(readAtMs)}</span>`}</div></div>
</header>
<p id="stale" role="alert" hidden></p>
<main>${body}</main>
</body>
</html>
`.text
}

function placeName({ database, schema, name, parent }: Whereabouts): Html | false {
  const names = html`${database !== undefined && html`<b><span>database</span> ${given(database)}</b> `}${schema !== undefined && html`<b><span>schema</span> ${given(schema)}</b>`}${name !== undefined && html`<b>${given(name)}</b>`}`
  if (parent !== undefined && (name ?? schema) !== undefined)
    return html`<a class="place" href="../${parent}">${names} <span>${parent === 'now' ? '↑ whole path' : '▾ change'}</span></a>`
  return names.text !== '' && html`<p class="place">${names}</p>`
}

import { createOutbox, type Operator, type SqlClient } from '@inorder/core'
import { act, createRecoveries, type Fields, preview } from './actions.ts'
import { script, style } from './assets.ts'
import { html, given } from './html.ts'
import { keepConnection } from './kept-connection.ts'
import { layout, type PageParts } from './layout.ts'
import { createLooks } from './look.ts'
import type { DashboardOptions } from './options.ts'
import { actionForm, eventPage } from './pages/event.ts'
import { keyPage } from './pages/key.ts'
import { activityPage, blockedPage, failuresPage, resultsPage } from './pages/lists.ts'
import { nowPage } from './pages/now.ts'
import { file, message, redirect, send } from './responses.ts'
import { search } from './search.ts'

/** The pages and actions, for a visitor who was admitted. */
export interface Site {
  answer(request: Request, actor: string): Promise<Response>
  close(): Promise<void>
}

/** What a page is made for. */
interface Visitor {
  readonly operator: Operator
  readonly fields: Fields
}

interface Redirect {
  readonly to: string
}

/** Of an action: a person waits for it. */
const statementTimeoutMs = 5000

/** To find the cause of 10,000 usual errors takes the server 180 ms. */
const groupedFailures = 2000

export function createSite(options: DashboardOptions): Site {
  const { schema = 'outbox', readOnly = false, redact } = options
  const client = keepConnection(options.client)
  // Operators need its connections alone, whatever its transactions are.
  const outbox = createOutbox({ client: client as SqlClient<never>, schema })
  const looks = createLooks({ client, schema, operator: outbox.operator({ actor: 'dashboard' }) })
  const recoveries = createRecoveries()

  const pages: Readonly<Record<string, (visitor: Visitor) => Promise<PageParts | Redirect | undefined>>> = {
    async now() {
      const { look, error } = await looks.latest()
      return { title: 'Now', page: 'now', body: nowPage(look, error, looks.samples()) }
    },
    async blocked({ operator }) {
      return {
        title: 'Blocked keys',
        page: 'blocked',
        body: blockedPage(await operator.blockedKeys({ limit: 100 }), Date.now(), readOnly),
      }
    },
    async failures({ operator }) {
      return {
        title: 'Failures',
        page: 'failures',
        body: failuresPage(await operator.failures({ limit: groupedFailures }), recoveries, readOnly),
      }
    },
    async activity({ operator, fields: { before } }) {
      return {
        title: 'Activity',
        page: 'activity',
        body: activityPage(await operator.audit(before === undefined ? {} : { before })),
      }
    },
    async event({ operator, fields }) {
      const { id = '' } = fields
      const why = await operator.why({ id })
      const isAsked = fields['content'] !== undefined && why.event !== undefined
      const content = isAsked ? await operator.content({ id }) : undefined
      return {
        title: `Event ${id}`,
        body: eventPage({
          why,
          readOnly,
          content:
            content !== undefined && why.event !== undefined ? (redact?.(content, why.event) ?? content) : undefined,
        }),
      }
    },
    async key({ operator, fields: { topic = '', key = '' } }) {
      // The first finds open events however old they are, the second others among the latest of the outbox.
      const open = await operator.events({ topic, key, status: ['pending', 'held'] }, { limit: 100 })
      const latest = await operator.events({ topic, key }, { limit: 100 })
      const { pauses } = await operator.blockedKeys({ limit: 1 })
      const paused = pauses.some((pause) => pause.topic === topic)
        ? 'topic'
        : pauses.some((pause) => pause.laneTopic === topic && pause.laneKey === key)
          ? 'key'
          : undefined
      return {
        title: key,
        query: key,
        body: keyPage({ topic, key, open, latest, paused, readOnly }),
      }
    },
    async search({ operator, fields: { q = '' } }) {
      const query = q.trim()
      if (query === '') return { to: 'now' }
      const found = await search(operator, query)
      return 'page' in found ? { to: found.page } : { title: query, query, body: resultsPage(query, found) }
    },
    async action({ operator, fields }) {
      const asked = await preview(operator, fields)
      if (asked === undefined) return undefined
      const form = readOnly || asked.isVoid ? html`<p>${given(asked.text, 600)}</p>` : actionForm(asked, fields)
      return { title: asked.button, body: html`<h1>${asked.button}</h1>${form}<p><a href="${asked.back}">Back</a></p>` }
    },
  }

  async function answer(request: Request, actor: string): Promise<Response> {
    const { pathname, searchParams } = new URL(request.url)
    const name = pathname.slice(pathname.lastIndexOf('/') + 1)
    if (name === 'style.css') return file(style, 'text/css')
    if (name === 'script.js') return file(script, 'text/javascript')
    const page = name === '' ? pages['now'] : Object.hasOwn(pages, name) ? pages[name] : undefined
    // Mounted without a slash at the end: its links lead out of the folder.
    if (page === undefined)
      return name.includes('.') ? message(404, 'This page does not exist.') : redirect(`${name}/now`)
    const operator = outbox.operator({ actor, statementTimeoutMs })
    if (request.method === 'POST') {
      if (name !== 'action') return message(404, 'Forms go to the page `action`.')
      const fields = Object.fromEntries(new URLSearchParams(await request.text()))
      const asked = await preview(operator, fields)
      if (asked === undefined) return message(400, 'This form was not sent by the dashboard.')
      const done = await act(operator, fields, recoveries)
      return send(200, layout({ title: done, body: html`<h1>${done}</h1><p><a href="${asked.back}">Continue</a></p>` }))
    }
    const made = await page({ operator, fields: Object.fromEntries(searchParams) })
    if (made === undefined) return message(404, 'This page does not exist.')
    return 'to' in made ? redirect(made.to) : send(200, layout(made))
  }

  return {
    answer,
    async close() {
      looks.close()
      recoveries.close()
      await outbox.close()
    },
  }
}

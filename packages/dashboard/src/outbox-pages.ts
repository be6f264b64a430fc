import { createOutbox, type EventContent, type EventFacts, type Operator, type SqlClient } from '@inorder/core'
import { reasonOf, syncResult } from '@inorder/core/adapter'
import { vocabulary, type Vocabulary, type WatchedOutbox } from '@inorder/core/watch'
import { isEvent, printable } from '@inorder/core/wording'
import { act, createRecoveries, type Fields, groupedFailures, preview } from './actions.ts'
import { findKey, findPath } from './find-key.ts'
import { given, html } from './html.ts'
import type { PageParts } from './layout.ts'
import { createLooks, type Latest } from './look.ts'
import type { DashboardOptions } from './options.ts'
import { actionForm, eventPage } from './pages/event.ts'
import { eventsPage, isState } from './pages/events.ts'
import { keyPathPage } from './pages/key-path.ts'
import { keyPage } from './pages/key.ts'
import { activityPage, blockedPage, failuresPage, resultsPage } from './pages/lists.ts'
import { nowPage } from './pages/now.ts'
import { pathPart } from './pages/path.ts'
import { search } from './search.ts'

/** A page, or where to go instead. */
export type Answer = (PageParts & { readonly status?: number }) | { readonly to: string }

/** The pages and actions of one outbox. */
export interface OutboxPages {
  answer(request: Request, name: string, actor: string): Promise<Answer>
  readonly latest: () => Promise<Latest>
  close(): Promise<void>
}

export interface ConsumerPages extends OutboxPages {
  readonly name: string
  readonly inbox: Required<WatchedOutbox>
}

const names = ['now', 'events', 'blocked', 'failures', 'activity', 'event', 'key', 'search', 'action'] as const
type PageName = (typeof names)[number]

export const isPage = (name: string): name is PageName => names.includes(name as PageName)

const refused = (status: number, text: string): Answer => ({ status, title: text, body: html`<h1>${text}</h1>` })

export const notFound: Answer = refused(404, 'This page does not exist.')

/** Of an action: a person waits for it. */
const statementTimeoutMs = 5000

export function createOutboxPages(
  options: DashboardOptions & { readonly schema: string },
  consumers: readonly ConsumerPages[],
): OutboxPages {
  const { client, schema, readOnly = false, redact } = options
  // Operators need its connections alone, whatever its transactions are.
  const outbox = createOutbox({ client: client as SqlClient<never>, schema })
  const latest = createLooks({ client, schema })
  const recoveries = createRecoveries()
  const readTerms = (): Promise<Vocabulary> => vocabulary({ client, schema })

  const places = [{ client, schema }, ...consumers.map(({ inbox }) => inbox)]

  const pages: Readonly<Record<PageName, (operator: Operator, fields: Fields) => Promise<Answer>>> = {
    async now() {
      const looks = consumers.map(async ({ name, inbox, latest: look }) => ({
        name,
        schema: inbox.schema,
        ...(await look()),
      }))
      const own = await latest()
      return nowPage(
        own,
        schema,
        consumers.length === 0 ? undefined : pathPart({ ...own, name: 'Outbox', schema }, await Promise.all(looks)),
      )
    },
    async events(operator, fields) {
      const body = await eventsPage({ client, schema }, operator, fields, await readTerms())
      return body === undefined ? notFound : { title: 'Events', page: 'events', body }
    },
    async blocked(operator) {
      const body = blockedPage(await operator.blockedKeys({ limit: 100 }), Date.now(), readOnly)
      return { title: 'Blocked keys', page: 'blocked', isLive: true, body }
    },
    async failures(operator) {
      const body = failuresPage(
        await operator.failures({ limit: groupedFailures }),
        recoveries,
        readOnly,
        await readTerms(),
      )
      return { title: 'Failures', page: 'failures', isLive: true, body }
    },
    async activity(operator, { before }) {
      const body = activityPage(await operator.audit(before === undefined ? {} : { before }), await readTerms())
      return { title: 'Activity', page: 'activity', body }
    },
    async event(operator, { id = '', content: asked }) {
      const why = await operator.why({ id })
      // An unreadable message has nothing else by which to know it.
      const isShown = asked !== undefined || (why.event !== undefined && !isEvent(why.event))
      const stored = isShown ? await operator.content({ id }) : undefined
      const content = stored === undefined || why.event === undefined ? undefined : redacted(redact, stored, why.event)
      return { title: `Event ${id}`, body: eventPage({ why, readOnly, content, terms: await readTerms() }) }
    },
    async key(operator, { topic = '', key = '', only }) {
      if (consumers.length > 0 && only === undefined) return keyPathPage(await findPath(places, key, topic))
      // The first finds open events even if the time of the second runs out.
      const open = await operator.events({ topic, key, status: ['pending', 'held'] }, { limit: 100 })
      const newest = await findKey({ client, schema }, { topic, key }, { limit: 100 })
      const { pauses } = await operator.blockedKeys({ limit: 1 })
      const paused = pauses.some((pause) => pause.topic === topic)
        ? 'topic'
        : pauses.some((pause) => pause.laneTopic === topic && pause.laneKey === key)
          ? 'key'
          : undefined
      return {
        title: key,
        query: key,
        body: keyPage({ topic, key, open, latest: newest, paused, readOnly, terms: await readTerms() }),
      }
    },
    async search(operator, { q = '' }) {
      const query = q.trim()
      if (query === '') return { to: 'now' }
      // A key comes first, also if only a consumer still has it, or the outbox is down.
      if (consumers.length > 0 && !/^#\d+$/.test(query) && !isState(query)) {
        const path = await findPath(places, query, '')
        if (path.events.length > 0 || path.places.some(({ stop }) => stop !== undefined)) return keyPathPage(path)
      }
      const found = await search({ client, schema }, operator, query)
      return 'page' in found
        ? { to: found.page }
        : { title: query, query, body: resultsPage(query, found, await readTerms()) }
    },
    async action(operator, fields) {
      const asked = await preview(operator, fields, await readTerms())
      if (asked === undefined) return notFound
      const form = readOnly || asked.isVoid ? html`<p>${given(asked.text, 1000)}</p>` : actionForm(asked, fields)
      return { title: asked.button, body: html`<h1>${asked.button}</h1>${form}<p><a href="${asked.back}">Back</a></p>` }
    },
  }

  async function perform(operator: Operator, request: Request): Promise<Answer> {
    const fields = Object.fromEntries(new URLSearchParams(await request.text()))
    const terms = await readTerms()
    const asked = await preview(operator, fields, terms)
    if (asked === undefined) return refused(400, 'This form was not sent by the dashboard.')
    const done = await act(operator, fields, recoveries, terms)
    return { title: done, body: html`<h1>${done}</h1><p><a class="button" href="${asked.back}">Continue</a></p>` }
  }

  return {
    latest,
    async answer(request, name, actor) {
      // Mounted without a slash at the end: its links lead out of the folder.
      if (!isPage(name)) return name.includes('.') ? notFound : { to: `${name}/now` }
      const operator = outbox.operator({ actor, statementTimeoutMs })
      if (request.method === 'POST')
        return name === 'action' ? perform(operator, request) : refused(404, 'Forms go to the page `action`.')
      const readAtMs = Date.now()
      return { readAtMs, ...(await pages[name](operator, Object.fromEntries(new URL(request.url).searchParams))) }
    },
    async close() {
      recoveries.close()
      await outbox.close()
    },
  }
}

/** A `redact` that fails shows nothing. Its error may quote the payload, so only the log of the process gets it. */
function redacted(
  redact: DashboardOptions['redact'],
  content: EventContent,
  event: EventFacts,
): EventContent | 'withheld' {
  if (redact === undefined) return content
  try {
    const shown: unknown = syncResult('it', redact(content, event))
    const { payload, headers } = (shown ?? {}) as Partial<EventContent>
    if (typeof headers === 'object' && (payload === null || payload instanceof Uint8Array)) return shown as EventContent
    throw new Error('it must return { headers, payload, bytes }, with a payload of bytes or null')
  } catch (error) {
    console.warn(
      `The Inorder dashboard does not show event #${event.id}, because \`redact\` failed: ${printable(reasonOf(error))}`,
    )
    return 'withheld'
  }
}

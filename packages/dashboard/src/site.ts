import type { OutboxError, SqlConnector } from '@inorder/core'
import type { WatchedPlace } from '@inorder/core/watch'
import { databaseName, placesOf, vocabularyOf } from '@inorder/core/internal/tools'
import { within } from '@inorder/core/adapter'
import { folderNameIn, folderNameOf, folderOf, isOfUnknownPlace, placeAtTop } from './folders.ts'
import { html } from './html.ts'
import { keepConnection } from './kept-connection.ts'
import { layout, type Whereabouts } from './layout.ts'
import type { DashboardOptions, DashboardOutbox } from './options.ts'
import { type Answer, answerVisit, isPage, notFound } from './outbox-pages.ts'
import { createOutboxes, type Outboxes } from './outboxes.ts'
import { outboxesPage } from './pages/outboxes.ts'
import { isMistake } from './pages/sections.ts'
import { unreadPart } from './pages/verdict.ts'
import { heading } from './parts.ts'
import { type OpenPlace, openPlace } from './place.ts'
import { file, redirect, send } from './responses.ts'
import { script } from './script.ts'
import { icon, style } from './style.ts'

/** The pages and actions, for a visitor who was admitted. */
export interface Site {
  answer(request: Request, actor: string): Promise<Response>
  close(): Promise<void>
}

const files: Readonly<Record<string, readonly [text: string, type: string]>> = {
  'style.css': [style, 'text/css'],
  'script.js': [script, 'text/javascript'],
  'icon.svg': [icon, 'image/svg+xml'],
}

/** How long a page with consumers waits for the name in its header, in ms. A frozen outbox must not delay it twice. */
const namingMs = 500

interface Asked {
  readonly request: Request
  /** The last part of the URL's path. */
  readonly page: string
  /** The name of the folder before the page, if there is one. */
  readonly folder: string | undefined
  readonly actor: string
}

/** Finds the place that a request means, and puts the answer into the layout. */
export function createSite(options: DashboardOptions): Site {
  const { schema: defaultSchema = 'outbox', consumers = [], readOnly = false, redact } = options
  const clients = new Map<SqlConnector, SqlConnector>()
  const paths = new Map<string, readonly OpenPlace[]>()
  const choice = options.schemas === undefined ? undefined : createOutboxes(shared(), options.schemas)
  let database: string | undefined
  // A wrong schema or label is refused now.
  if (choice === undefined) pathOf(defaultSchema)

  /** Places on the same pool share one kept connection. */
  function shared(given = options.client): SqlConnector {
    return clients.getOrInsertComputed(given, () => keepConnection(given))
  }

  function pathOf(schema: string): readonly OpenPlace[] {
    const outboxes: readonly Partial<DashboardOutbox>[] = options.outboxes ?? [{}]
    const path =
      paths.get(schema) ??
      placesOf({
        outboxes: outboxes.map((each) => ({ ...each, client: shared(each.client), schema: each.schema ?? schema })),
        inboxes: consumers.map(({ name, label, client }) => ({ consumer: name, label, client: shared(client) })),
      }).map(openPlace)
    paths.set(schema, path)
    return path
  }

  /** Answers in the folder of `inner`, or without it in the top folder. */
  function visit({ request, page, actor }: Asked, places: readonly OpenPlace[], inner?: OpenPlace): Promise<Answer> {
    const top = inner === undefined ? '' : '../'
    const atTop = placeAtTop(places)
    const path = places.map((place) => {
      const isAtTop = place === atTop
      const folder = isAtTop ? top : top + folderOf(folderNameOf(place))
      return place.visit(actor, { isAtTop, folder: place === inner ? '' : folder })
    })
    return answerVisit({ own: path.find(({ folder }) => folder === ''), path, readOnly, redact }, request, page)
  }

  async function nameDatabase(client: SqlConnector): Promise<void> {
    database ??= await databaseName({ client })
  }

  async function visitTop(asked: Asked, path: readonly OpenPlace[]): Promise<Answer> {
    const atTop = placeAtTop(path)
    if (atTop !== undefined) {
      const naming = nameDatabase(atTop.source.client)
      await (path.length > 1 ? within(naming, namingMs) : naming).catch((error: unknown) => {
        if (asked.page !== 'now' && path.length === 1) throw error
      })
    }
    return visit(asked, path)
  }

  async function answerOfPath(asked: Asked): Promise<Response> {
    const { folder = '' } = asked
    const path = pathOf(defaultSchema)
    if (isOfUnknownPlace(folder, path)) return respond(unknownPlace, {})
    const atTop = placeAtTop(path)
    const inner = path.find((place) => place !== atTop && folderNameOf(place) === folder)
    const own = inner ?? atTop
    const answer = await (inner === undefined ? visitTop(asked, path) : visit(asked, path, inner)).catch(
      (error: unknown) => errorPage(error, own?.source.schema, own),
    )
    if (own === undefined) return respond(answer, { name: 'Whole path' })
    const names = own.label === undefined ? { schema: own.source.schema } : { name: own.name }
    return respond(answer, inner === undefined ? { ...names, database } : { ...names, parent: 'now' })
  }

  /** With `schemas`, each schema is a path of its own, and the top folder has only the choice between them. */
  async function choose(asked: Asked, outboxes: Outboxes): Promise<Answer> {
    const { request, page, folder: schema } = asked
    if (schema !== undefined)
      return (await outboxes.has(schema)) ? visitTop(asked, pathOf(schema)) : { to: '../outboxes' }
    await nameDatabase(shared())
    if (page === 'now' || page === 'outboxes')
      return outboxesPage(await outboxes.judged(), new URL(request.url).searchParams.get('name') ?? '')
    if (isPage(page)) return { to: 'outboxes' }
    // The folder of an outbox without its slash, or the mount point without one.
    return page.includes('.') && !page.startsWith('~') ? notFound : { to: `${page}/now` }
  }

  return {
    async answer(request, actor) {
      const [before = '', last = ''] = new URL(request.url).pathname.split('/').slice(-2)
      const served = Object.hasOwn(files, last) ? files[last] : undefined
      if (served !== undefined) return file(...served)
      const asked = { request, actor, page: last === '' ? 'now' : last, folder: folderNameIn(before) }
      if (choice === undefined) return answerOfPath(asked)
      const answer = await choose(asked, choice).catch((error: unknown) => errorPage(error, asked.folder))
      return respond(answer, { database, schema: asked.folder, parent: 'outboxes' })
    },
    async close() {
      await choice?.close()
      await Promise.all([...paths.values()].flat().map((place) => place.close()))
    },
  }
}

function respond(answer: Answer, whereabouts: Whereabouts): Response {
  return 'to' in answer ? redirect(answer.to) : send(answer.status ?? 200, layout(answer, whereabouts))
}

const unknownPlace: Answer = {
  status: 404,
  title: 'Not found',
  body: heading(
    'This dashboard has no such outbox or inbox.',
    html`Its settings may have changed since you got this link. <a href="../now">Open the first page</a>`,
  ),
}

/** A refusal such as `why: event.id must be …` names a function and its argument, which the fields of the page do not have. */
function mistakeText({ message, problems }: OutboxError): string {
  if (problems.length === 0) return message
  return problems.map((each) => `${each.path.replace(/^(event|filter|target)\./, '')} ${each.message}`).join('; ')
}

function errorPage(error: unknown, schema = 'outbox', place?: WatchedPlace): Answer {
  return isMistake(error)
    ? {
        status: 400,
        title: 'Not understood',
        body: html`${heading('This request has a mistake.', mistakeText(error))}`,
      }
    : {
        status: 503,
        title: 'Critical',
        body: unreadPart(error, 'Reload this page to try again.', vocabularyOf({ schema }), place),
      }
}

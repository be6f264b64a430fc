import { databaseName, placesOf, vocabularyOf } from '@inorder/core/watch'
import { reasonOf, within } from '@inorder/core/adapter'
import { html } from './html.ts'
import { keepConnection } from './kept-connection.ts'
import { layout, type Whereabouts } from './layout.ts'
import { folderOf } from './links.ts'
import type { DashboardOptions } from './options.ts'
import { type Answer, answerVisit, isPage, notFound } from './outbox-pages.ts'
import { createOutboxes } from './outboxes.ts'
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

/**
 * The last part of a path names the page. With `schemas`, the part before it names the outbox: `~tenant_a/now`. So every
 * relative link and form stays in its outbox, and two tabs can show two tenants.
 */
export function createSite(options: DashboardOptions): Site {
  const { schema: outboxSchema = 'outbox', readOnly = false, redact } = options
  const client = keepConnection(options.client)
  const outboxes = options.schemas === undefined ? undefined : createOutboxes(client, options.schemas)
  const inboxes = (options.consumers ?? []).map(({ name, client: own }) => ({
    consumer: name,
    client: own === undefined || own === options.client ? client : keepConnection(own),
  }))
  const paths = new Map<string, readonly OpenPlace[]>()
  let database: string | undefined

  function pathOf(schema: string): readonly OpenPlace[] {
    const path = paths.get(schema) ?? placesOf({ outboxes: [{ client, schema }], inboxes }).map(openPlace)
    paths.set(schema, path)
    return path
  }
  // A name that no schema can have is refused now.
  const consumers = outboxes === undefined ? pathOf(outboxSchema).filter(({ consumer }) => consumer !== null) : []

  /** Answers in the folder of `consumer`, or with null in the folder of the outbox, which is one level above. */
  async function visit(
    request: Request,
    name: string,
    actor: string,
    schema: string,
    consumer: string | null,
  ): Promise<Answer> {
    const up = consumer === null ? '' : '../'
    const path = pathOf(schema).map((place) => {
      const down = place.consumer === null ? '' : folderOf(place.source.schema)
      return place.visit(actor, place.consumer === consumer ? '' : up + down)
    })
    const own = path.find((place) => place.consumer === consumer)
    return own === undefined ? notFound : answerVisit({ own, path, readOnly, redact }, request, name)
  }

  async function nameDatabase(): Promise<void> {
    database ??= await databaseName({ client })
  }

  async function route(request: Request, name: string, schema: string | undefined, actor: string): Promise<Answer> {
    await (consumers.length > 0 ? within(nameDatabase(), namingMs) : nameDatabase()).catch((error: unknown) => {
      if (schema === undefined || (name !== 'now' && consumers.length === 0)) throw error
    })
    if (schema === undefined) {
      if (name === 'now' || name === 'outboxes')
        return outboxesPage((await outboxes?.judged()) ?? [], new URL(request.url).searchParams.get('name') ?? '')
      if (isPage(name)) return { to: 'outboxes' }
      // The folder of an outbox without its slash, or the mount point without one.
      return name.includes('.') && !name.startsWith('~') ? notFound : { to: `${name}/now` }
    }
    if (outboxes !== undefined && !(await outboxes.has(schema))) return { to: '../outboxes' }
    return visit(request, name, actor, schema, null)
  }

  return {
    async answer(request, actor) {
      const [folder = '', last = ''] = new URL(request.url).pathname.split('/').slice(-2)
      const served = Object.hasOwn(files, last) ? files[last] : undefined
      if (served !== undefined) return file(...served)
      const name = last === '' ? 'now' : last
      const consumer = consumers.find(({ source }) => source.schema === schemaOf(folder))?.name
      const schema = outboxes === undefined && consumer === undefined ? outboxSchema : schemaOf(folder)
      const answer = await (consumer === undefined
        ? route(request, name, schema, actor)
        : visit(request, name, actor, outboxSchema, consumer)
      ).catch((error: unknown) => errorPage(error, schema))
      if ('to' in answer) return redirect(answer.to)
      const place: Whereabouts =
        consumer === undefined
          ? { database, schema, parent: outboxes && 'outboxes' }
          : { database: undefined, schema, parent: 'now' }
      return send(answer.status ?? 200, layout(answer, place))
    },
    async close() {
      await outboxes?.close()
      await Promise.all([...paths.values()].flat().map((place) => place.close()))
    },
  }
}

function schemaOf(folder: string): string | undefined {
  const [, name] = /^(?:~|%7E)(.+)$/i.exec(folder) ?? []
  // Unlike `decodeURIComponent`, this never throws.
  return name === undefined ? undefined : (new URLSearchParams(`name=${name.replaceAll('+', '%2B')}`).get('name') ?? '')
}

function errorPage(error: unknown, schema = 'outbox'): Answer {
  return isMistake(error)
    ? { status: 400, title: 'Not understood', body: html`${heading('This request has a mistake.', reasonOf(error))}` }
    : {
        status: 503,
        title: 'Critical',
        body: unreadPart(error, 'Reload this page to try again.', vocabularyOf({ schema })),
      }
}

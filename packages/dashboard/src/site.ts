import { OutboxError } from '@inorder/core'
import { databaseName, vocabularyOf } from '@inorder/core/watch'
import { reasonOf } from '@inorder/core/adapter'
import { html } from './html.ts'
import { keepConnection } from './kept-connection.ts'
import { layout, type Place } from './layout.ts'
import type { DashboardOptions } from './options.ts'
import {
  type Answer,
  type ConsumerPages,
  createOutboxPages,
  isPage,
  notFound,
  type OutboxPages,
} from './outbox-pages.ts'
import { createOutboxes } from './outboxes.ts'
import { outboxesPage } from './pages/outboxes.ts'
import { unreadPart } from './pages/verdict.ts'
import { heading } from './parts.ts'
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

/**
 * The last part of a path names the page. With `schemas`, the part before it names the outbox: `~tenant_a/now`. So every
 * relative link and form stays in its outbox, and two tabs can show two tenants.
 */
export function createSite(options: DashboardOptions): Site {
  const client = keepConnection(options.client)
  const outboxes = options.schemas === undefined ? undefined : createOutboxes(client, options.schemas)
  const consumers = (options.consumers ?? []).map(({ name, client: own }): ConsumerPages => {
    const inbox = {
      client: own === undefined || own === options.client ? client : keepConnection(own),
      schema: `inbox_${name}`,
    }
    return { name, inbox, ...createOutboxPages({ ...options, ...inbox }, []) }
  })
  const visited = new Map<string, OutboxPages>()
  let database: string | undefined

  function pagesOf(schema: string): OutboxPages {
    const pages = visited.get(schema) ?? createOutboxPages({ ...options, client, schema }, consumers)
    visited.set(schema, pages)
    return pages
  }
  // A name that no schema can have is refused now.
  if (outboxes === undefined) pagesOf(options.schema ?? 'outbox')

  async function route(request: Request, name: string, schema: string | undefined, actor: string): Promise<Answer> {
    database ??= await databaseName({ client }).catch((error: unknown) => {
      if ((name === 'now' || consumers.length > 0) && schema !== undefined) return undefined
      throw error
    })
    if (schema === undefined) {
      if (name === 'now' || name === 'outboxes')
        return outboxesPage((await outboxes?.judged()) ?? [], new URL(request.url).searchParams.get('name') ?? '')
      if (isPage(name)) return { to: 'outboxes' }
      // The folder of an outbox without its slash, or the mount point without one.
      return name.includes('.') && !name.startsWith('~') ? notFound : { to: `${name}/now` }
    }
    if (outboxes !== undefined && !(await outboxes.has(schema))) return { to: '../outboxes' }
    return pagesOf(schema).answer(request, name, actor)
  }

  return {
    async answer(request, actor) {
      const [folder = '', last = ''] = new URL(request.url).pathname.split('/').slice(-2)
      const served = Object.hasOwn(files, last) ? files[last] : undefined
      if (served !== undefined) return file(...served)
      const name = last === '' ? 'now' : last
      const consumer = consumers.find(({ inbox }) => inbox.schema === schemaOf(folder))
      const schema = outboxes === undefined && consumer === undefined ? (options.schema ?? 'outbox') : schemaOf(folder)
      const answer = await (consumer?.answer(request, name, actor) ?? route(request, name, schema, actor)).catch(
        (error: unknown) => errorPage(error, schema),
      )
      if ('to' in answer) return redirect(answer.to)
      const place: Place =
        consumer === undefined
          ? { database, schema, parent: outboxes && 'outboxes' }
          : { database: undefined, schema, parent: 'now' }
      return send(answer.status ?? 200, layout(answer, place))
    },
    async close() {
      await outboxes?.close()
      await Promise.all([...visited.values(), ...consumers].map((pages) => pages.close()))
    },
  }
}

function schemaOf(folder: string): string | undefined {
  const [, name] = /^(?:~|%7E)(.+)$/i.exec(folder) ?? []
  // Unlike `decodeURIComponent`, this never throws.
  return name === undefined ? undefined : (new URLSearchParams(`name=${name.replaceAll('+', '%2B')}`).get('name') ?? '')
}

function errorPage(error: unknown, schema = 'outbox'): Answer {
  // With a cause it is not the request that is wrong, but the connection.
  const isAsked = error instanceof OutboxError && error.code === 'OPTIONS_INVALID' && !('cause' in error)
  return isAsked
    ? { status: 400, title: 'Not understood', body: html`${heading('This request has a mistake.', reasonOf(error))}` }
    : {
        status: 503,
        title: 'Critical',
        body: unreadPart(error, 'Reload this page to try again.', vocabularyOf({ schema })),
      }
}

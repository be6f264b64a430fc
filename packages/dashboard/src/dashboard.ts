import type { IncomingMessage, ServerResponse } from 'node:http'
import { gzipSync } from 'node:zlib'
import { OutboxError } from '@inorder/core'
import { refusal } from './access.ts'
import { toRequest, writeResponse } from './node-http.ts'
import { type DashboardOptions, readDashboardOptions } from './options.ts'
import { message } from './responses.ts'
import { createSite } from './site.ts'
import { messageOf } from './words.ts'

export interface Dashboard extends AsyncDisposable {
  /** For frameworks with Fetch API handlers. They don't tell who asks, so it needs `authorize`. */
  readonly fetch: (request: Request) => Promise<Response>
  /** For `node:http`, Express and what is built on them. */
  readonly node: (request: IncomingMessage, response: ServerResponse) => Promise<void>
  /** Stops what runs in the background. The pool stays open. */
  readonly close: () => Promise<void>
}

/** @throws OutboxError OPTIONS_INVALID */
export function createDashboard(options: DashboardOptions): Dashboard {
  const { authorize, actor: owner = 'dashboard', readOnly = false, basePath } = readDashboardOptions(options)
  const site = createSite(options)

  async function answer(request: Request, remoteAddress: string | undefined): Promise<Response> {
    const { pathname } = new URL(request.url)
    if (basePath !== undefined && !`${pathname}/`.startsWith(`${basePath.replace(/\/$/, '')}/`))
      return message(404, 'This page does not exist.')
    const why = refusal(
      {
        method: request.method,
        host: request.headers.get('host'),
        origin: request.headers.get('origin'),
        fetchSite: request.headers.get('sec-fetch-site'),
        isForwarded: ['forwarded', 'x-forwarded-for', 'x-forwarded-host', 'via'].some((header) =>
          request.headers.has(header),
        ),
        remoteAddress,
      },
      { hasAuthorize: authorize !== undefined, readOnly },
    )
    if (why !== undefined) return message(403, why)
    const actor = authorize === undefined ? owner : await authorize(request)
    if (actor === undefined || actor === '')
      return message(403, 'You may not enter: the option `authorize` refused this request.')
    return site.answer(request, actor)
  }

  async function respond(request: Request, remoteAddress?: string): Promise<Response> {
    try {
      return await answer(request, remoteAddress)
    } catch (error) {
      // With a cause it is not the request that is wrong, but the connection.
      const isAsked = error instanceof OutboxError && error.code === 'OPTIONS_INVALID' && !('cause' in error)
      return message(isAsked ? 400 : 503, messageOf(error))
    }
  }

  return {
    fetch: (request) => respond(request),
    async node(request, response) {
      try {
        const asked = await toRequest(request)
        const answered = await respond(asked, request.socket.remoteAddress)
        // Not in `fetch`: Next.js compresses what is compressed already.
        await writeResponse(response, await compressed(asked, answered))
      } catch (error) {
        // Never into the application around it.
        if (!response.headersSent) response.writeHead(400)
        response.end(messageOf(error))
      }
    },
    close: () => site.close(),
    [Symbol.asyncDispose]() {
      return this.close()
    },
  }
}

async function compressed(request: Request, response: Response): Promise<Response> {
  if (response.body === null || request.headers.get('accept-encoding')?.includes('gzip') !== true) return response
  response.headers.set('content-encoding', 'gzip')
  return new Response(gzipSync(await response.text()), response)
}

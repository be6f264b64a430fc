import { randomBytes } from 'node:crypto'
import type { IncomingMessage, ServerResponse } from 'node:http'
import type { Http2ServerRequest, Http2ServerResponse } from 'node:http2'
import { gzipSync } from 'node:zlib'
import { reasonOf } from '@inorder/core/internal/kit'
import { formRefusal, isReading, signature } from './access/access.ts'
import { authorizeGuard } from './access/authorize-guard.ts'
import { toRequest, writeResponse } from './node-http.ts'
import { type DashboardOptions, readDashboardOptions } from './options.ts'
import { withProxySupport } from './access/proxy-support.ts'
import { refusalPage } from './access/refusal-page.ts'
import { secretGuard } from './access/secret-guard.ts'
import { createSite } from './site.ts'

export interface Dashboard extends AsyncDisposable {
  /** For frameworks with Fetch API handlers. */
  readonly fetch: (request: Request) => Promise<Response>
  /** For `node:http`, `node:http2`, Express and what is built on them. */
  readonly node: (
    request: IncomingMessage | Http2ServerRequest,
    response: ServerResponse | Http2ServerResponse,
  ) => Promise<void>
  /** Stops what runs in the background. The pool stays open. */
  readonly close: () => Promise<void>
}

/** @throws OutboxError OPTIONS_INVALID */
export function createDashboard(options: DashboardOptions): Dashboard {
  const { authorize, actor = 'dashboard', readOnly = false, basePath } = readDashboardOptions(options)
  const site = createSite(options)
  const folder = `${basePath?.replace(/\/$/, '') ?? ''}/`
  // With `authorize` it only signs forms.
  const secret = options.secret ?? randomBytes(16).toString('hex')
  const guard = authorize === undefined ? secretGuard(secret, actor) : authorizeGuard(authorize)
  // This line does not go through `warn`, because a listener for process warnings could send the secret to another service.
  if (authorize === undefined && options.secret === undefined)
    console.warn(
      `The Inorder dashboard has no option \`authorize\`. To enter, end its address with ${folder}?secret=${secret}`,
    )

  async function answerAdmitted(request: Request, visitor: string): Promise<Response> {
    const token = signature(secret, `form of ${visitor}`)
    if (!isReading(request)) {
      if (readOnly) return refusalPage(403, 'This dashboard is read-only: see its option `readOnly`.')
      const why = formRefusal(request, await request.clone().text(), token)
      if (why !== undefined) return refusalPage(403, why)
    }
    return withProxySupport(request, await site.answer(request, visitor), token)
  }

  async function respond(request: Request): Promise<Response> {
    if (!`${new URL(request.url).pathname}/`.startsWith(folder))
      return refusalPage(
        404,
        'This page does not exist. If a proxy removes the prefix, leave out the option `basePath`.',
      )
    // The site has its own pages for errors. What arrives here is a request that broke off.
    return guard(request, answerAdmitted).catch((error: unknown) => refusalPage(400, reasonOf(error)))
  }

  return {
    fetch: respond,
    async node(request, response) {
      try {
        const asked = await toRequest(request)
        const answered = await respond(asked)
        // Not in `fetch`: Next.js compresses what is compressed already.
        await writeResponse(response, await compressed(asked, answered))
      } catch (error) {
        // Never into the application around it.
        if (response.headersSent) response.end()
        else await writeResponse(response, refusalPage(400, reasonOf(error)))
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

import { tokenField } from './access.ts'
import { allowInline } from '../responses.ts'

/** A proxy may turn `/outbox` into `/`. Only the browser then knows that relative links would lead out of the prefix. */
const addSlash = `if(!location.pathname.endsWith('/'))location.replace(location.origin+location.pathname+'/'+location.search)`

/** Adds what a page needs behind a proxy that hides the browser's address: the token of its forms, and the last slash. */
export async function withProxySupport(request: Request, response: Response, token: string): Promise<Response> {
  if (response.headers.get('content-type')?.startsWith('text/html') !== true) return response
  // Text from events is escaped, so these patterns find only the dashboard's own tags.
  const page = (await response.text()).replace(
    /<form [^>]*method="post"[^>]*>/g,
    `$&<input type="hidden" name="${tokenField}" value="${token}">`,
  )
  if (new URL(request.url).pathname !== '/') return new Response(page, response)
  allowInline(response, 'script', addSlash)
  return new Response(page.replace('</title>', `$&<script>${addSlash}</script>`), response)
}

import { firstOf, type Guard, isReading, isSame, signature } from './access.ts'
import { html } from '../html.ts'
import { refusalPage } from './refusal-page.ts'
import { redirect } from '../responses.ts'

/** Admits visitors who have the secret in the address, or the cookie that they got for it. */
export function secretGuard(given: string, actor: string): Guard {
  // A secret from a file ends with a line break.
  const secret = withPlusSigns(given.trim())
  // Browsers share cookies between the ports of a host, so each secret has its own name.
  const cookie = `inorder-${signature(secret, 'name').slice(0, 8)}=${signature(secret, 'cookie')}`

  return async (request, answer) => {
    const url = new URL(request.url)
    const offered = url.searchParams.get('secret')
    // Pages repeat the fields of their address.
    url.searchParams.delete('secret')
    const hasSecret = offered !== null && isSame(withPlusSigns(offered), secret)
    const hasCookie = (request.headers.get('cookie') ?? '').split(';').some((each) => isSame(each.trim(), cookie))
    if (!hasSecret && !hasCookie) return secretPage(url, offered)
    if (offered === null) return answer(request, actor)

    const isBrowser = isReading(request) && request.headers.get('accept')?.includes('text/html') === true
    // A query alone keeps the path that the browser asked for, whatever a proxy made of it.
    const response = isBrowser
      ? redirect(`?${url.searchParams.toString()}`)
      : keepingSecret(await answer(await movedTo(url, request), actor), offered)
    const isTls = url.protocol === 'https:' || firstOf(request.headers, 'x-forwarded-proto') === 'https'
    // Lax, because Strict is not sent after a click in a chat. The whole host, because a proxy may hide the path.
    response.headers.append('set-cookie', `${cookie}; Path=/; HttpOnly; SameSite=Lax${isTls ? '; Secure' : ''}`)
    return response
  }
}

/** A `+` that is pasted into an address arrives as a space. */
function withPlusSigns(secret: string): string {
  return secret.replaceAll(' ', '+')
}

async function movedTo(url: URL, request: Request): Promise<Request> {
  const { method, headers } = request
  return new Request(url, { method, headers, body: isReading(request) ? null : await request.text() })
}

/** A script may follow redirects and keep no cookies. */
function keepingSecret(response: Response, secret: string): Response {
  const [to] = response.headers.get('location')?.split('#') ?? []
  if (to !== undefined)
    response.headers.set('location', `${to}${to.includes('?') ? '&' : '?'}secret=${encodeURIComponent(secret)}`)
  return response
}

function secretPage({ searchParams }: URL, offered: string | null): Response {
  const kept = [...searchParams].map(([name, value]) => html`<input type="hidden" name="${name}" value="${value}">`)
  return refusalPage(
    403,
    offered === null ? 'This dashboard needs its secret.' : 'This secret is wrong, or from an earlier start.',
    html`<p>Open the link that the program printed when it started, or enter the secret here.</p>
<form>${kept}<label>Secret <input type="password" name="secret" required autofocus></label> <button>Enter</button></form>
<p>If it printed none, the secret is in its option <code>secret</code> or in <code>INORDER_DASHBOARD_SECRET</code>.
A program with its own login sets the option <code>authorize</code> instead.</p>`,
  )
}

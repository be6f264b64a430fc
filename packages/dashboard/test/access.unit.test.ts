import { afterEach, describe, expect, it, vi } from 'vitest'
import { formRefusal, type Guard } from '../src/access/access.ts'
import { authorizeGuard } from '../src/access/authorize-guard.ts'
import { type DashboardOptions, readDashboardOptions } from '../src/options.ts'
import { redirect } from '../src/responses.ts'
import { secretGuard } from '../src/access/secret-guard.ts'

type Fields = Record<string, string>

const secret = 'pQ+7/long+enough+for+a+secret='
const browser = { accept: 'text/html,*/*' }

/** The page behind the guard says who entered, and what it was asked for. */
function visit(guard: Guard, path: string, headers: Fields = {}): Promise<Response> {
  return guard(new Request(new URL(path, 'http://localhost:7080'), { headers }), ({ url }, actor) =>
    Promise.resolve(new Response(`admitted ${actor} to ${url}`)),
  )
}

async function cookieOf(guard: Guard, path: string): Promise<string> {
  return (await visit(guard, path, browser)).headers.get('set-cookie')?.split(';')[0] ?? ''
}

afterEach(() => {
  vi.restoreAllMocks()
})

describe('a dashboard with a secret', () => {
  const guard = secretGuard(secret, 'jane')

  it.each<[string, string, Fields]>([
    ['no secret', '/', {}],
    ['an empty secret', '/?secret=', {}],
    ['a part of the secret', `/?secret=${secret.slice(0, -1)}`, {}],
    ['more than the secret', `/?secret=${secret}0`, {}],
    ['an empty cookie', '/', { cookie: '' }],
    ['a cookie that is not its own', '/', { cookie: 'inorder-12345678=%; =' }],
  ])('refuses %s, and says how to enter', async (_, path, headers) => {
    const response = await visit(guard, path, headers)
    expect([response.status, response.headers.get('set-cookie')]).toEqual([403, null])
    const page = await response.text()
    expect(page).toContain('Open the link that the program printed')
    expect(page).not.toContain('enough')
  })

  it('takes no secret for an empty one', async () => {
    expect((await visit(secretGuard('+'.repeat(16), 'jane'), '/?secret=')).status).toBe(403)
  })

  it('shows the address of a refused visitor as text', async () => {
    expect(await (await visit(guard, '/?"><img>="><img>')).text()).not.toContain('<img')
  })

  it.each([secret, encodeURIComponent(secret)])('gives a browser a cookie for %s, and removes it', async (offered) => {
    const { status, headers } = await visit(guard, `/event?id=1&secret=${offered}`, browser)
    expect([status, headers.get('location')]).toEqual([303, '?id=1'])
    expect(headers.get('set-cookie')).toMatch(/^inorder-[\w-]+=[\w-]+; Path=\/; HttpOnly; SameSite=Lax$/)
  })

  it.each<[string, Fields]>([
    ['https://ops.example', {}],
    ['http://localhost', { 'x-forwarded-proto': 'https, http' }],
  ])('keeps the cookie of %s %j off connections without TLS', async (origin, headers) => {
    expect((await visit(guard, `${origin}/?secret=${secret}`, headers)).headers.get('set-cookie')).toMatch(/; Secure$/)
  })

  it('answers a script immediately, and hides the secret from the page', async () => {
    const response = await visit(guard, `/event?secret=${secret}&id=1`)
    expect(await response.text()).toBe('admitted jane to http://localhost:7080/event?id=1')
  })

  it('shares its cookie with a replica, and with no other dashboard on the host', async () => {
    const other = secretGuard('another', 'joe')
    const [own, foreign] = [await cookieOf(guard, `/?secret=${secret}`), await cookieOf(other, '/?secret=another')]
    expect(own.split('=')[0]).not.toBe(foreign.split('=')[0])
    expect((await visit(secretGuard(`${secret}\r\n`, 'jane'), '/', { cookie: `${foreign}; ${own}` })).status).toBe(200)
    expect((await visit(other, '/', { cookie: own })).status).toBe(403)
  })

  it.each<[string, Partial<DashboardOptions>, string]>([
    ['a short secret', { secret: 'hunter2' }, 'at least 16 characters'],
    ['a secret that spaces make long', { secret: 'hunter2'.padEnd(20) }, 'at least 16 characters'],
    ['a secret next to authorize', { secret: 'hunter2'.repeat(3), authorize: () => 'jane' }, 'must be left out'],
  ])('refuses to start with %s, and does not show it', (_, options, problem) => {
    const read = (): unknown => readDashboardOptions(options as DashboardOptions)
    expect(read).toThrow(problem)
    expect(read).not.toThrow('hunter2')
  })
})

describe('an authorize', () => {
  const fail = (): never => {
    throw new Error('no route to\nldap')
  }

  it.each<[string, () => unknown, string]>([
    ['throws', fail, 'threw "no route to\\nldap"'],
    ['rejects', () => Promise.resolve().then(fail), 'threw "no route to\\nldap"'],
    ['hangs', () => new Promise(() => undefined), 'did not answer within 0.05 s'],
    ['returns null', () => null, 'returned null'],
    ['returns false', () => false, 'returned false'],
    ['returns true', () => true, 'returned true'],
    ['returns a number', () => 7, 'returned 7'],
    ['returns an object', () => ({ password: 'ldap' }), 'returned [Object]'],
    ['returns a long name', () => 'é'.repeat(128), 'at most 255 bytes'],
    ['returns a name with NUL', () => 'ja\0ne', 'without NUL'],
  ])('that %s shows nothing, and warns the operator once', async (_, authorize, fault) => {
    const warn = vi.spyOn(process, 'emitWarning').mockReturnValue()
    const guard = authorizeGuard(authorize as () => string, 50)
    const [response] = await Promise.all([visit(guard, '/'), visit(guard, '/')])
    const refused = await visit(
      authorizeGuard(() => undefined),
      '/',
    )
    expect([response.status, await response.text()]).toEqual([403, await refused.text()])
    expect(warn.mock.calls).toEqual([[expect.stringContaining(fault), 'InorderWarning']])
  })
})

describe('a form', () => {
  const refusalOf = (headers: Fields, form = ''): string | undefined =>
    formRefusal(new Request('http://localhost:8080/action', { headers }), form, 'right')

  it.each<[string, Fields, string?]>([
    ['the dashboard itself', { 'sec-fetch-site': 'same-origin' }],
    ['a script that names the host', { origin: 'http://app:80', host: 'app' }],
    ['the host of a request without that header', { origin: 'http://localhost:8080' }],
    ['the host that proxies name', { origin: 'http://ops.example:81', 'x-forwarded-host': 'Ops.example:81, inner' }],
    ['a page with the token', { origin: 'http://ops.example' }, 'form-token=right'],
  ])('is accepted from %s', (_, headers, form) => {
    expect(refusalOf(headers, form)).toBeUndefined()
  })

  it.each<[string, Fields, string?]>([
    ['another site', { 'sec-fetch-site': 'cross-site', origin: 'http://localhost:8080' }, 'form-token=right'],
    ['a neighbour of the site', { 'sec-fetch-site': 'same-site' }],
    ['another port', { origin: 'http://localhost:3000' }],
    ['a page without an origin', { origin: 'null' }],
    ['a file, behind a proxy that names no host', { origin: 'file://', 'x-forwarded-host': '' }],
    ['a page with another token', { origin: 'http://ops.example' }, 'form-token=wrong'],
    ['an unknown place', {}],
  ])('is refused from %s', (_, headers, form) => {
    expect(refusalOf(headers, form)).toContain('Another site')
  })

  it('is refused with both hosts, and the header that joins them', () => {
    expect(refusalOf({ origin: 'http://ops.example' })).toMatch(/ops\.example.*localhost:8080.*X-Forwarded-Host/)
  })
})

it('a redirect never leads to another site', () => {
  expect(redirect('https:example/now').headers.get('location')).toBe('./https:example/now')
})

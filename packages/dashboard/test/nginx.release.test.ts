import { readFileSync } from 'node:fs'
import { available, type OwnServer, programOnPath, startNginx } from '@inorder/harness'
import { type Browser, chromium, type Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { type DashboardFixture, dashboardFixture } from './dashboard-fixture.ts'

const secret = 'a-secret-of-this-test'

/** Each has the dashboard below /outbox. */
const proxies = {
  recipe: readFileSync(new URL('../../../docs/samples/how-to/dashboard-nginx.conf', import.meta.url), 'utf8'),
  kept: 'location /outbox { proxy_pass http://127.0.0.1:7080; }',
  stripped: 'location /outbox { proxy_pass http://127.0.0.1:7080/; }',
  portless: 'location /outbox/ { proxy_pass http://127.0.0.1:7080; proxy_set_header Host $host; }',
}

type GuardName = 'secret' | 'authorize'

/** Pages of another site: a chat with the link, and a form that is aimed at the dashboard. */
const foreignPages = `location = /chat { default_type text/html; return 200 '<a href="$args">Open</a>'; }
location = /form { default_type text/html; return 200 '<form method="post" action="$args"><input name="verb" value="pause"><input name="topic" value="foreign"><button>Win</button></form>'; }`

describe.skipIf(!available('nginx') || !available('chromium'))('behind nginx', () => {
  const open = new Map<GuardName, DashboardFixture>()
  let browser: Browser
  let foreign: OwnServer
  beforeAll(async () => {
    open.set('secret', await dashboardFixture({ secret, actor: 'jane' }))
    const authorize = ({ headers }: Request): string | undefined => /user=(\w+)/.exec(headers.get('cookie') ?? '')?.[1]
    open.set('authorize', await dashboardFixture({ authorize }))
    foreign = await startNginx({ locations: foreignPages })
    // Under the name localhost a browser sends Sec-Fetch-Site even without TLS.
    const args = ['--no-sandbox', '--no-proxy-server', '--host-resolver-rules=MAP *.test 127.0.0.1']
    browser = await chromium.launch({ executablePath: programOnPath('chromium') ?? 'chromium', args })
  })
  afterAll(async () => {
    await browser.close()
    await foreign.stop()
    for (const fixture of open.values()) await fixture[Symbol.asyncDispose]()
  })

  /** A browser without cookies, and the address of a dashboard with one event. */
  async function visitor(
    guard: GuardName,
    proxy: keyof typeof proxies,
    protocol: 'http' | 'https',
  ): Promise<{ page: Page; url: string } & Pick<DashboardFixture, 'pool'>> {
    const { url, pool, outbox } = open.get(guard) as DashboardFixture
    await pool.query('truncate outbox.events, outbox.holds, outbox.audit restart identity')
    await outbox.transaction(pool, (tx) => outbox.enqueue(tx, { topic: 'orders', key: 'k', payload: 'PRIVATE' }))
    const nginx = await startNginx({ protocol, locations: proxies[proxy].replace('7080', new URL(url).port) })
    onTestFinished(() => nginx.stop())
    const page = await browser.newPage({ ignoreHTTPSErrors: true })
    onTestFinished(() => page.close())
    return { page, pool, url: `${protocol}://ops.test:${nginx.port}/outbox` }
  }

  it.each<[GuardName, keyof typeof proxies, 'http' | 'https', string]>([
    ['secret', 'recipe', 'https', ''],
    ['secret', 'kept', 'http', ''],
    ['secret', 'stripped', 'http', ''],
    ['secret', 'stripped', 'https', '/'],
    ['authorize', 'recipe', 'http', '/'],
    ['authorize', 'kept', 'https', '/'],
    ['authorize', 'stripped', 'http', ''],
    ['authorize', 'portless', 'http', ''],
  ])(
    'with %s, the proxy "%s" and %s, only the visitor of /outbox%s reads and acts',
    async (guard, proxy, protocol, slash) => {
      const { page, url, pool } = await visitor(guard, proxy, protocol)
      expect((await page.goto(`${url}/event?id=1&content=1`))?.status()).toBe(403)
      expect(await page.content()).not.toMatch(/PRIVATE|orders/)

      if (guard === 'authorize')
        await page.context().addCookies([{ name: 'user', value: 'jane', domain: 'ops.test', path: '/' }])
      await page.goto(
        `http://chat.test:${foreign.port}/chat?${url}${slash}${guard === 'secret' ? `?secret=${secret}` : ''}`,
      )
      await page.getByRole('link').click()
      await page.waitForURL(/\/outbox\/(now)?\??$/)
      expect(await page.content()).toContain('style.css')
      await page.goto(new URL('event?id=1&content=1', page.url()).href)
      expect(await page.content()).toContain('PRIVATE')

      await page.goto(`${url}/action?verb=pause&topic=orders`)
      await page.getByLabel('Reason').fill('a test')
      const press = async (name: string): Promise<number> => {
        const answered = page.waitForResponse((response) => response.request().method() === 'POST')
        await page.getByRole('button', { name }).click()
        return (await answered).status()
      }
      expect(await press('Pause')).toBeLessThan(400)

      // Another port of the same host, to which the browser sends the cookies too.
      await page.goto(`http://ops.test:${foreign.port}/form?${url}/action`)
      expect(await press('Win')).toBe(403)
      expect((await pool.query('select actor, verb from outbox.audit')).rows).toEqual([{ actor: 'jane', verb: 'hold' }])
    },
  )

  it('a visitor without the link types the secret, and reaches the page that was asked for', async () => {
    const { page, url } = await visitor('secret', 'recipe', 'https')
    await page.goto(`${url}/event?id=1&content=1`)
    await page.getByLabel('Secret').fill(secret)
    await page.keyboard.press('Enter')
    await page.getByText('PRIVATE').waitFor()
    expect(page.url()).toBe(`${url}/event?id=1&content=1`)
    expect(await page.context().cookies()).toMatchObject([{ path: '/', httpOnly: true, secure: true }])
  })
})

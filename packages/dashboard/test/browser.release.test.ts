import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { available, programOnPath } from '@inorder/harness'
import type { AxeResults } from 'axe-core'
import { type Browser, type BrowserContextOptions, chromium, type Page, type Route } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { type DashboardFixture, dashboardFixture } from './dashboard-fixture.ts'

const axe = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8')
const pages = [
  'now',
  'events?state=pending',
  'blocked',
  'failures',
  'activity',
  'event?id=1',
  'key?topic=orders&key=order-7',
  'search?q=orders',
  'action?verb=discard&id=1',
]

describe.skipIf(!available('chromium'))('the dashboard in a browser', () => {
  let fixture: DashboardFixture
  let browser: Browser
  beforeAll(async () => {
    fixture = await dashboardFixture()
    const executablePath = programOnPath('chromium')
    if (executablePath === undefined) throw new Error('chromium was there a moment ago')
    browser = await chromium.launch({ executablePath, args: ['--no-sandbox'] })
  })
  afterAll(async () => {
    await browser.close()
    await fixture[Symbol.asyncDispose]()
  })

  /** An event that blocks the key `order-7`, and one behind it. */
  async function blockOrder7(): Promise<void> {
    const { outbox, pool } = fixture
    await pool.query('truncate outbox.events restart identity')
    const event = { topic: 'orders', key: 'order-7', payload: { total: 12 } }
    await outbox.transaction(pool, (tx) => outbox.enqueue(tx, [event, event]))
    await pool.query(
      "update outbox.events set status = 'held', attempts = 3, failed_at = now(), last_error = 'no address' where id = 1",
    )
  }

  async function open(options: BrowserContextOptions = {}): Promise<Page> {
    const page = await (await browser.newContext(options)).newPage()
    page.on('pageerror', (error) => {
      throw error
    })
    await page.goto(fixture.url)
    return page
  }

  it.each([
    ['with JavaScript', {}],
    ['without JavaScript', { javaScriptEnabled: false }],
  ])('leads from the first page to the solution %s', async (_, options) => {
    await blockOrder7()
    const page = await open(options)
    await page.getByRole('searchbox').fill('order-7')
    await page.getByRole('button', { name: 'Find' }).click()
    await page.getByRole('link', { name: '#1' }).first().click()
    await expect.poll(() => page.getByRole('heading', { level: 1 }).textContent()).toContain('no address')
    await page.getByRole('button', { name: 'Requeue' }).click()
    await expect.poll(() => page.getByRole('heading', { level: 1 }).textContent()).toContain('Event #1 is queued.')
    const { rows } = await fixture.pool.query('select status from outbox.events where id = 1')
    expect(rows).toEqual([{ status: 'pending' }])
    await page.context().close()
  })

  it('can be used by keyboard alone', async () => {
    await blockOrder7()
    const page = await open()
    await page.getByRole('searchbox').focus()
    await page.keyboard.type('#1')
    await page.keyboard.press('Enter')
    await page.waitForURL('**/event?id=1')
    await page.getByLabel('Reason').focus()
    await page.keyboard.type('address added')
    await page.keyboard.press('Tab')
    await page.keyboard.press('Enter')
    await expect.poll(() => page.getByRole('heading', { level: 1 }).textContent()).toContain('Event #1 is queued.')
    await page.context().close()
  })

  it('updates its headline and its tables, and keeps the focus', async () => {
    await blockOrder7()
    const page = await open()
    const table = page.getByRole('region', { name: 'Topics' })
    await table.focus()
    await fixture.pool.query(
      "update outbox.events set status = 'failed', topic = 'bills', failed_at = now(), last_error = 'no paper'",
    )
    await expect.poll(() => page.getByRole('heading', { level: 1 }).textContent()).toContain('2 events failed')
    expect(await table.textContent()).toContain('bills')
    expect(await page.evaluate("document.activeElement.getAttribute('aria-label')")).toBe('Topics')
    await page.context().close()
  })

  it.each<[string, (route: Route) => unknown, string]>([
    ['is down', (route) => route.abort(), 'The dashboard does not answer'],
    ['hangs', () => undefined, 'This page is out of date'],
    [
      'is replaced by an error of a proxy',
      (route) => route.fulfill({ status: 502, body: '<h1>Bad Gateway</h1>' }),
      '502: Bad Gateway',
    ],
    ['is replaced by a login page', (route) => route.fulfill({ body: '<main><h1>Sign in</h1></main>' }), 'Sign in'],
  ])('warns and loses its colour while its server %s', async (_, answer, warning) => {
    await blockOrder7()
    const page = await (await browser.newContext()).newPage()
    await page.clock.install()
    await page.goto(fixture.url)
    const colour = (): Promise<string> => page.evaluate("getComputedStyle(document.querySelector('h1')).color")
    const [alert, before] = [page.locator('[role=alert]'), await colour()]
    expect(await alert.isVisible()).toBe(false)
    const later = async <T>(read: () => Promise<T>): Promise<T> => page.clock.runFor(5000).then(read)

    await page.route(fixture.url, answer)
    await expect.poll(() => later(() => alert.textContent())).toContain(warning)
    expect([await alert.isVisible(), await page.title()]).toEqual([true, expect.stringMatching(/^Out of date/)])
    expect(await colour()).not.toBe(before)

    await page.unroute(fixture.url)
    await expect.poll(async () => later(() => alert.isVisible())).toBe(false)
    await page.context().close()
  })

  it.each<[string, BrowserContextOptions]>([
    ['in light colours', { colorScheme: 'light' }],
    ['in dark colours', { colorScheme: 'dark' }],
    ['on a phone', { viewport: { width: 360, height: 740 } }],
  ])('has no serious accessibility fault and cuts nothing off %s', async (_, options) => {
    await blockOrder7()
    const page = await open({ ...options, bypassCSP: true })
    for (const path of pages) {
      await page.goto(fixture.url + path)
      await page.evaluate(axe)
      const { violations } = await page.evaluate<AxeResults>('axe.run()')
      const serious = violations.filter(({ impact }) => impact === 'serious' || impact === 'critical')
      expect([path, serious.map(({ id, nodes }) => [id, nodes.map(({ html }) => html)])]).toEqual([path, []])
      const overflow = await page.evaluate<number>('document.documentElement.scrollWidth - innerWidth')
      expect([path, Math.max(0, overflow)]).toEqual([path, 0])
    }
    await page.context().close()
  })
})

import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, onTestFinished, test } from 'vitest'
import { movedPages, writeMovedPages } from '../../docs/.vitepress/moved-pages.ts'
import { headingAnchor } from '../../docs/.vitepress/heading-anchor.ts'
import { pageText } from '../../docs/.vitepress/page-text.ts'

const docs = fileURLToPath(new URL('../../docs/', import.meta.url))

test('each old address leads to an existing section, and is not used by another page', () => {
  for (const [from, to] of Object.entries(movedPages)) {
    expect(existsSync(join(docs, `${from}.md`)), from).toBe(false)
    const [page = '', anchor = ''] = to.split('#')
    const headings = [...pageText(join(docs, `${page}.md`)).matchAll(/^#+ (.+)$/gm)]
    expect(['', ...headings.map(([, heading = '']) => headingAnchor(heading))]).toContain(anchor)
  }
})

test('an old address has a page with a redirect', async () => {
  const out = mkdtempSync(join(tmpdir(), 'inorder-moved-'))
  onTestFinished(() => {
    rmSync(out, { recursive: true })
  })
  await writeMovedPages(out)
  const page = readFileSync(join(out, 'how-to/alerts/breaker-open.html'), 'utf8')
  expect(page).toContain('url=../../how-to/alerts#outboxbreakeropen"')
})

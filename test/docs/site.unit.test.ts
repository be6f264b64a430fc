import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, onTestFinished, test } from 'vitest'
import { anchorFaults } from '../../docs/.vitepress/check-anchors.ts'
import { headingAnchor } from '../../docs/.vitepress/heading-anchor.ts'
import { writeLlmsText } from '../../docs/.vitepress/llms-text.ts'
import { titleOf } from '../../docs/.vitepress/page-text.ts'
import { repositoryLinks } from '../../docs/.vitepress/repository-links.ts'
import { sidebar } from '../../docs/.vitepress/sidebar.ts'
import { ownFiles } from '../../tools/text-checks.mjs'

const docs = fileURLToPath(new URL('../../docs/', import.meta.url))

type Rule = Parameters<Parameters<typeof repositoryLinks>[0]['core']['ruler']['push']>[1]
type Token = Parameters<Rule>[0]['tokens'][number]

function folder(): string {
  const path = mkdtempSync(join(tmpdir(), 'inorder-site-'))
  onTestFinished(() => {
    rmSync(path, { recursive: true })
  })
  return path
}

/** A link of a page after the rule for repository links. */
function link(page: string, href: string): Token {
  let rule: Rule | undefined
  repositoryLinks({
    core: {
      ruler: {
        push(_, given) {
          rule = given
        },
      },
    },
  })
  const token = (type: string): Token => ({
    type,
    children: null,
    tag: 'a',
    attrs: [['href', href]],
    attrGet() {
      return this.attrs?.[0]?.[1] ?? null
    },
    attrSet(name, value) {
      this.attrs = [[name, value]]
    },
  })
  const [opens, closes] = [token('link_open'), token('link_close')]
  rule?.({ tokens: [{ ...token('inline'), children: [opens, closes] }], env: { path: join(docs, page) } })
  return opens
}

test('a link from a page to a missing file of the repository fails the build', () => {
  expect(() => link('manual/5-consume.md', '../../examples/nowhere')).toThrow('examples/nowhere, which does not exist')
})

test('a link to a file of the repository leads to the repository, not to the site', () => {
  const { tag, attrs } = link('manual/5-consume.md', '../../examples/redis-streams')
  expect(tag === 'span' || JSON.stringify(attrs).includes('https://')).toBe(true)
  expect(link('manual/5-consume.md', '../reference/errors.md').attrs).toEqual([['href', '../reference/errors.md']])
})

test.each([
  ['manual/5-consume.md', '../../packages/relay-kafka/README.md#permissions', '/reference/kafka.md#permissions'],
  ['manual/5-consume.md', '../../README.md#install', '/index.md#install'],
  ['index.md', 'docs/manual/1-tutorial.md', './manual/1-tutorial.md'],
  ['index.md', 'packages/relay-kafka/README.md', '/reference/kafka.md'],
])('a link from %s to %s leads to its page on the site', (from, href, page) => {
  expect(link(from, href).attrs).toEqual([['href', page]])
})

test('a link to a missing heading is reported', async () => {
  const out = folder()
  writeFileSync(join(out, 'a.html'), '<h2 id="here"></h2><a href="#here"></a><a href="#gone"></a><a href="/b#x"></a>')
  writeFileSync(join(out, 'b.html'), '<h2 id="x"></h2><a href="./a#here"></a><a href="./a#x"></a>')
  expect(await anchorFaults(out)).toEqual(['/a links to /a#gone', '/b links to /a#x'])
})

test.each([
  ['postgres.js', 'postgresjs'],
  ['SCHEMA_DENIED', 'schema_denied'],
  ['Why no NOTIFY in the transaction', 'why-no-notify-in-the-transaction'],
])('the heading "%s" has the same anchor as on GitHub', (heading, anchor) => {
  expect(headingAnchor(heading)).toBe(anchor)
})

test('the title of a page comes from its front matter or first heading only', () => {
  expect(titleOf('---\ntitle: Kafka\n---\n\n# @inorder/relay-kafka\n')).toBe('Kafka')
  expect(titleOf('---\nlayout: doc\n---\n\n# One\n\ntitle: Two\n')).toBe('One')
  expect(() => titleOf('no heading')).toThrow('Add a title or a heading')
})

test('llms.txt lists the pages by folder, each as text with its includes', async () => {
  const out = folder()
  await writeLlmsText({ srcDir: docs, outDir: out, pages: ['index.md', 'reference/kafka.md', 'how-to/alerts.md'] })
  expect(readFileSync(join(out, 'llms.txt'), 'utf8')).toMatch(
    /^# Inorder\n\n> .+\n\n## Reference\n\n- \[Kafka\]\(reference\/kafka\.md\)\n\n## More\n\n- \[Alerts\]\(how-to\/alerts\.md\)\n$/,
  )
  expect(readFileSync(join(out, 'reference/kafka.md'), 'utf8')).toContain('## When order can break')
})

test('every page for users is in the sidebar once, so a new topic needs its row in the index', () => {
  const unlisted = /^(index\.md|reference\/api\/|contributing\/)/
  const pages = ownFiles(docs).filter((path) => path.endsWith('.md') && !unlisted.test(path))
  const listed = sidebar.flatMap(({ items = [] }) => items.map(({ link = '' }) => `${link.slice(1)}.md`))
  expect(listed.toSorted()).toEqual(pages.toSorted())
})

test('the README links the eight pages of the manual in order', () => {
  const readme = readFileSync(join(docs, '../README.md'), 'utf8')
  const numbered = [...readme.matchAll(/^\d\. \[.+?\]\(docs(\/.+?)\.md\)/gm)].map(([, page]) => page)
  expect(numbered).toHaveLength(8)
  expect(numbered).toEqual(sidebar[0]?.items?.map(({ link }) => link))
})

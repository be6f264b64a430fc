import { readdirSync } from 'node:fs'
import { join, posix } from 'node:path'
import { fileURLToPath } from 'node:url'
import { pageText, titleOf } from './page-text.ts'

const docs = fileURLToPath(new URL('..', import.meta.url))

interface Entry {
  readonly text: string
  readonly link?: string
  readonly collapsed?: boolean
  readonly items?: readonly Entry[]
}

const brokers = ['kafka', 'sqs-fifo', 'rabbitmq', 'redis-streams'].map((name) => `reference/${name}`)
const lookedUp = [...indexed('reference'), 'reference/conformance', 'reference/http', 'reference/memory']

/** Everyone reads the first two groups. Readers look up one page at a time in the other groups, so those start collapsed. */
const groups: Readonly<Record<string, readonly string[]>> = {
  'The manual': pagesIn('manual'),
  'Your broker': brokers,
  Topics: indexed('topics'),
  Reference: lookedUp,
}

export const sidebar: readonly Entry[] = [
  ...Object.entries(groups).map(([text, pages], place) => ({ text, collapsed: place > 1, items: pages.map(entryOf) })),
  // This page links to the other pages for contributors, which users do not need.
  { text: 'For contributors', link: '/contributing/architecture' },
]

function entryOf(page: string): Entry {
  return { text: titleOf(pageText(join(docs, `${page}.md`))), link: `/${page}` }
}

function pagesIn(folder: string): string[] {
  return readdirSync(join(docs, folder))
    .filter((name) => name.endsWith('.md'))
    .map((name) => `${folder}/${name.replace(/\.md$/, '')}`)
    .toSorted()
}

/** The index of a folder, followed by the pages of the site that its table lists. */
function indexed(folder: string): string[] {
  const rows = pageText(join(docs, folder, 'index.md')).matchAll(/^\| \[.+?\]\((?!\.\.\/\.\.)(.+?)\.md\)/gm)
  return ['index', ...[...rows].map(([, page = '']) => page)].map((page) => posix.join(folder, page))
}

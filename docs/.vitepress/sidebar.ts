import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { pageText, titleOf } from './page-text.ts'

const docs = fileURLToPath(new URL('..', import.meta.url))

interface Entry {
  readonly text: string
  readonly link?: string
  readonly collapsed?: boolean
  readonly items?: readonly Entry[]
}

/** The rows of the README's table "Read on", each with the pages that it links to. */
const groups = [...pageText(join(docs, '../README.md')).matchAll(/^\| ([\w ]+) \| (\[.+\]\(docs\/.+) \|$/gm)].map(
  ([, text = '', links = '']) => ({
    text,
    pages: [...links.matchAll(/\(docs\/(.+?)\.md\)/g)].map(([, page = '']) => page),
  }),
)

/** These folders have pages that the README does not list. Readers look up one at a time, so they start collapsed. */
const otherFolders = {
  'More reference': 'reference',
  'For contributors': 'contributing',
  Decisions: 'contributing/decisions',
}

export const sidebar: readonly Entry[] = [
  ...groups.map(({ text, pages }) => ({ text, collapsed: false, items: pages.map(entryOf) })),
  ...Object.entries(otherFolders).map(([text, folder]) => ({
    text,
    collapsed: true,
    items: unlistedPages(folder).map(entryOf),
  })),
]

function entryOf(page: string): Entry {
  return { text: titleOf(pageText(join(docs, `${page}.md`))), link: `/${page}` }
}

function unlistedPages(folder: string): string[] {
  return readdirSync(join(docs, folder))
    .filter((name) => name.endsWith('.md'))
    .map((name) => `${folder}/${name.replace(/\.md$/, '')}`)
    .filter((page) => !groups.some(({ pages }) => pages.includes(page)))
    .toSorted()
}

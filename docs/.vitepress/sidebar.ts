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

/** The pages of a folder: first those with a set place, then the others by name. */
const sections: readonly (readonly [title: string, folder: string, first: readonly string[]])[] = [
  ['Tutorial', 'tutorial', ['first-event']],
  [
    'How-to',
    'how-to',
    ['install', 'a-real-application', 'publish', 'consume', 'choose-a-broker', 'production-checklist'],
  ],
  ['Reference', 'reference', ['options', 'errors', 'cli', 'states']],
  ['Explanation', 'explanation', ['concepts', 'guarantees', 'ordering']],
  ['For contributors', 'contributing', ['architecture']],
  ['Decisions', 'contributing/decisions', []],
]

/** Folders that are collapsed, because they have many pages and readers look up one at a time. */
const collapsed = new Set(['contributing', 'contributing/decisions'])

/** Lists every page by its title, so that no page is missing from the sidebar. */
export const sidebar: readonly Entry[] = [
  ...sections.map(([text, folder, first]) => ({
    text,
    collapsed: collapsed.has(folder),
    items: pagesOf(folder, first).map((name) => ({
      text: titleOf(pageText(join(docs, folder, `${name}.md`))),
      link: `/${folder}/${name}`,
    })),
  })),
  { text: 'FAQ', link: '/faq' },
]

function pagesOf(folder: string, first: readonly string[]): string[] {
  const names = readdirSync(join(docs, folder))
    .filter((name) => name.endsWith('.md'))
    .map((name) => name.replace(/\.md$/, ''))
  return [...first.filter((name) => names.includes(name)), ...names.filter((name) => !first.includes(name)).toSorted()]
}

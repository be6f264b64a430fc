import { mkdir, readFile, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { pageText, titleOf } from './page-text.ts'

const sections: readonly (readonly [folder: string, title: string])[] = [
  ['manual/', 'The manual'],
  ['topics/', 'Topics'],
  ['reference/', 'Reference'],
  ['contributing/', 'For contributors'],
  ['', 'More'],
]

/** For programs that read text: writes the text of every page next to its HTML, and a list of the pages to `llms.txt`. */
export async function writeLlmsText(site: {
  readonly srcDir: string
  readonly outDir: string
  readonly pages: readonly string[]
}): Promise<void> {
  const written = site.pages.filter((page) => page !== 'index.md' && !page.startsWith('reference/api/')).toSorted()
  const texts = new Map<string, string>()
  for (const page of written) {
    const text = pageText(join(site.srcDir, page))
    texts.set(page, text)
    await mkdir(dirname(join(site.outDir, page)), { recursive: true })
    await writeFile(join(site.outDir, page), text)
  }
  const home = await readFile(join(site.srcDir, 'index.md'), 'utf8')
  await writeFile(join(site.outDir, 'llms.txt'), llmsText(/^tagline: (.+)$/m.exec(home)?.[1] ?? '', texts))
}

/** The tagline, then the titles of all pages by folder. Pure. */
function llmsText(tagline: string, texts: ReadonlyMap<string, string>): string {
  const left = new Map(texts)
  const lists = sections.flatMap(([folder, title]) => {
    const own = [...left].filter(([page]) => page.startsWith(folder))
    for (const [page] of own) left.delete(page)
    return own.length === 0
      ? []
      : [`## ${title}\n\n${own.map(([page, text]) => `- [${titleOf(text)}](${page})`).join('\n')}`]
  })
  return `${['# Inorder', `> ${tagline}`, ...lists].join('\n\n')}\n`
}

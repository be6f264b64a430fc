import { readdir, readFile } from 'node:fs/promises'
import { join, posix } from 'node:path'

/**
 * Finds links to missing headings. VitePress only checks that the page exists. This reads the built HTML, because VitePress
 * names the headings.
 */
export async function anchorFaults(outDir: string, base = ''): Promise<string[]> {
  const names = (await readdir(outDir, { recursive: true }))
    .map((name) => name.replaceAll('\\', '/'))
    .filter((name) => name.endsWith('.html'))
  const pages = new Map<string, string>()
  for (const name of names)
    pages.set(`${base}/${name.replace(/(index)?\.html$/, '')}`, await readFile(join(outDir, name), 'utf8'))
  const anchors = new Map([...pages].map(([page, html]) => [page, anchorsOf(html)]))
  return [...pages].flatMap(([page, html]) =>
    [...html.matchAll(/<a [^>]*?href="([^"#]*)#([^"]+)"/g)].flatMap(([, path = '', anchor = '']) => {
      if (/^[a-z]+:/.test(path)) return []
      const target = path === '' ? page : posix.join(page.replace(/[^/]*$/, ''), path).replace(/^\/\//, '/')
      const absolute = path.startsWith('/') ? path : target
      const known = anchors.get(absolute)
      return known?.has(decodeURIComponent(anchor)) === true ? [] : [`${page} links to ${absolute}#${anchor}`]
    }),
  )
}

function anchorsOf(html: string): Set<string> {
  return new Set([...html.matchAll(/ id="([^"]+)"/g)].map(([, id = '']) => id))
}

import { readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { unescape } from 'node:querystring'
import GithubSlugger from 'github-slugger'
import ignore from 'ignore'
import MarkdownIt from 'markdown-it'
import { ownFiles } from './text-checks.mjs'

const markdown = new MarkdownIt({ html: true })
const FRONT_MATTER = /^---\r?\n[^]*?\n---(?=\r?\n)/

const lineBreaks = (text) => text.replaceAll(/[^\n]/g, '')

/** Yields all tokens with their line. The parser gives lines only to blocks, and none to table cells. */
function* withLines(blocks) {
  let line = 1
  for (const block of blocks) {
    if (block.map !== null) line = block.map[0] + 1
    for (const token of block.children ?? [block]) {
      yield { token, line }
      if (token.type.endsWith('break')) line += 1
    }
  }
}

/** The attributes of a Markdown token or of its HTML tags, as pairs of name and value. */
function attributesOf({ type, content, attrs }) {
  if (!type.startsWith('html_')) return attrs ?? []
  const tags = content.replaceAll(/<!--[^]*?-->/g, '').match(/<[^>]+>/g) ?? []
  return [...tags.join('').matchAll(/\s([\w-]+)=(["'])(.*?)\2/g)].map(([, name, , value]) => [name, value])
}

function headingAnchors(blocks) {
  const slugger = new GithubSlugger()
  return blocks
    .filter((_, index) => blocks[index - 1]?.type === 'heading_open')
    .map(({ children }) => children.filter(({ type }) => type === 'text' || type === 'code_inline'))
    .map((parts) => slugger.slug(parts.map(({ content }) => content).join('')))
}

function parsePage(text) {
  const blocks = markdown.parse(text.replace(FRONT_MATTER, lineBreaks), {})
  // These two work without a heading.
  const anchors = new Set(['top', 'readme', ...headingAnchors(blocks)])
  const links = []
  for (const { token, line } of withLines(blocks))
    for (const [name, value] of attributesOf(token)) {
      if (name === 'href' || name === 'src') links.push({ address: value, line })
      if (name === 'id' || name === 'name') anchors.add(value.toLowerCase())
    }
  return { anchors, links }
}

/** Returns why a link of the page `from` leads nowhere, or undefined. Other sites are not checked. */
function linkFault(from, address, { files, pages }) {
  if (URL.canParse(address) || address.startsWith('//')) return undefined
  const [, path, query, anchor] = /^([^?#]*)([^#]*)#?(.*)$/.exec(address).map((part) => unescape(part))
  const base = path.startsWith('/') ? '.' : posix.dirname(from)
  const target = path === '' ? from : posix.join(base, path, '.')
  const isFolder = target === '.' || files.some((file) => file.startsWith(`${target}/`))
  if (!isFolder && !files.includes(target)) return 'is not in the repository'
  const shown = isFolder ? posix.join(target, 'README.md') : target
  // In the view of a source, anchors are line numbers.
  if (anchor === '' || !shown.endsWith('.md') || query === '?plain=1') return undefined
  return pages.get(shown)?.anchors.has(anchor.toLowerCase()) ? undefined : `names no heading of ${shown}`
}

/** Checks links and images as GitHub shows them: without includes, and without the files that a build writes. */
export async function checkLinks(root) {
  const read = (path) => readFileSync(join(root, path), 'utf8')
  const files = ignore().add(read('.gitignore')).filter(ownFiles(root))
  const pages = new Map(files.filter((path) => path.endsWith('.md')).map((path) => [path, parsePage(read(path))]))
  const faults = [...pages].flatMap(([path, { links }]) =>
    links.flatMap(({ address, line }) => {
      const fault = linkFault(path, address, { files, pages })
      return fault === undefined ? [] : [`${path}:${line}: ${address} ${fault}`]
    }),
  )
  if (faults.length === 0) return ''
  return `These links are broken on GitHub. Link to a tracked file, and to a heading in its own text.\n${faults.join('\n')}`
}

import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { dirname, join, relative, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'

const docs = fileURLToPath(new URL('..', import.meta.url))
const root = dirname(docs.replace(/[/\\]$/, ''))

/** The parts of a markdown-it token that this rule uses. */
interface Token {
  readonly type: string
  readonly children: readonly Token[] | null
  tag: string
  attrs: [string, string][] | null
  attrGet(name: string): string | null
  attrSet(name: string, value: string): void
}

interface Markdown {
  readonly core: {
    readonly ruler: {
      push(name: string, rule: (state: { readonly tokens: readonly Token[]; readonly env: unknown }) => void): void
    }
  }
}

/** Address of the repository, from package.json or the workflow. */
function repositoryUrl(): string | undefined {
  const { repository } = JSON.parse(readFileSync(join(root, 'packages/core/package.json'), 'utf8')) as {
    repository?: string | { url: string }
  }
  const url = typeof repository === 'object' ? repository.url : (repository ?? process.env.DOCS_REPOSITORY)
  return url?.replace(/^git\+/, '').replace(/\.git$/, '')
}

/** Files of the repository that the site has as pages: the READMEs that it includes. */
function pagesOfFiles(): Map<string, string> {
  const pages = new Map([['README.md', '/index.md']])
  for (const file of readdirSync(join(docs, 'reference')).filter((name) => name.endsWith('.md'))) {
    const text = readFileSync(join(docs, 'reference', file), 'utf8')
    const name = /^<!--@include: .*\/packages\/(.+)\/README\.md-->$/m.exec(text)?.[1]
    if (name === undefined) continue
    pages.set(`packages/${name}/README.md`, `/reference/${file}`)
  }
  return pages
}

/**
 * Pages link to files of the repository by relative path, so that the links work on GitHub. On the site they lead to the
 * page that shows the file, or else to the repository. A link to a missing file fails the build.
 */
export function repositoryLinks(markdown: Markdown): void {
  const url = repositoryUrl()
  const pages = pagesOfFiles()
  function addressOf(target: string, from: string): string | undefined {
    const page = pages.get(target)
    if (page !== undefined && join(docs, page) !== resolve(from)) return page
    return url === undefined ? undefined : `${url}/tree/main/${target}`
  }
  markdown.core.ruler.push('repository-links', ({ tokens, env }) => {
    const { path } = env as { path: string }
    for (const { children } of tokens)
      for (const [at, token] of (children ?? []).entries()) {
        if (path === join(docs, 'index.md')) rebase(token)
        if (token.type !== 'link_open') continue
        const href = token.attrGet('href') ?? ''
        // An included README reaches a page through the root of the repository.
        token.attrSet('href', href.replace(/^\.\.\/\.\.\/docs\//, '/'))
        const target = outsideOfDocs(path, href)
        if (target === undefined) continue
        if (!existsSync(join(root, target)))
          throw new Error(`${relative(root, path)} links to ${target}, which does not exist.`)
        const address = addressOf(target, path)
        if (address !== undefined) {
          token.attrSet('href', address + href.replace(/^[^#]*/, ''))
          continue
        }
        const close = children?.slice(at).find(({ type }) => type === 'link_close')
        for (const half of [token, close]) if (half !== undefined) half.tag = 'span'
        token.attrs = [['title', target]]
      }
  })
}

/** The home page includes the README, whose links and images are relative to the root of the repository. */
function rebase(token: Token): void {
  const name = token.type === 'image' ? 'src' : 'href'
  const address = token.attrGet(name)
  if (address === null || /^([a-z]+:|#|\/)/i.test(address)) return
  token.attrSet(name, address.startsWith('docs/') ? address.replace('docs/', './') : `../${address}`)
}

/** The path of a link that leaves `docs`, relative to the root of the repository. */
function outsideOfDocs(page: string, href: string): string | undefined {
  if (/^([a-z]+:|#|\/)/i.test(href)) return undefined
  const target = resolve(dirname(page), decodeURI(href.replace(/[#?].*$/, '')))
  if (!relative(docs, target).startsWith('..')) return undefined
  return relative(root, target).replaceAll('\\', '/')
}

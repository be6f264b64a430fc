import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { describe, expect, test } from 'vitest'
import { ownFiles } from '../../tools/text-checks.mjs'

const root = fileURLToPath(new URL('../../', import.meta.url))
const docs = join(root, 'docs')

function read(...path: string[]): string {
  return readFileSync(join(...path), 'utf8')
}

/** Pages that TypeDoc writes at each build. Their sources are already checked. */
const pages = ownFiles(docs)
  .filter((path) => path.endsWith('.md') && !/^reference\/api\/|^\.vitepress\//.test(path))
  .concat(
    readdirSync(join(root, 'packages')).map((name) => `../packages/${name}/README.md`),
    '../README.md',
  )

/** These blocks name no file. readme-snippets.release.test.ts compiles the first kind, and tutorial.release.test.ts runs the other two. readme-example.release.test.ts runs the README's program. */
const testedElsewhere: Readonly<Record<string, readonly string[]>> = {
  'manual/6-your-database-library.md': ['ts'],
  'manual/1-tutorial.md': ['js', 'diff'],
  '../README.md': ['js'],
}

interface Block {
  readonly language: string
  readonly code: string
  /** The file that the comment above the block names. */
  readonly file: string | undefined
}

function blocksOf(page: string): Block[] {
  return [...read(docs, page).matchAll(/(?:<!-- (\S+) -->\n)?^```(\w*)\n([^]*?)^```$/gm)].map(
    ([, file, language = '', code = '']) => ({ file, language, code }),
  )
}

/** Blocks that are not run: output, type outlines. Program output names the file in which a test checks it. */
const notCode = new Set(['text'])

describe.each(pages)('the page %s', (page) => {
  const blocks = blocksOf(page)

  test('shows only code from files that are compiled and tested', () => {
    for (const { file, language, code } of blocks) {
      if (file === undefined && (notCode.has(language) || ['sh', ...(testedElsewhere[page] ?? [])].includes(language)))
        continue
      expect(file, `A sample that names no file:\n${code}`).toBeDefined()
      expect(read(root, file ?? ''), `${file} has not:\n${code}`).toContain(code)
    }
  })

  test('shows only commands that exist', () => {
    const { scripts } = JSON.parse(read(root, 'package.json')) as { scripts: Record<string, string> }
    const commands = blocks.filter(({ language }) => language === 'sh').flatMap(({ code }) => code.trim().split('\n'))
    for (const command of [...commands, ...inlineCommands(read(docs, page))]) {
      const [, script] = /^npm run ([\w:-]+)/.exec(command) ?? []
      if (script !== undefined) expect(Object.keys(scripts), command).toContain(script)
      expect(command).toMatch(/^(npm|npx|node|export|docker|git|psql|redis-server) /)
    }
  })
})

function inlineCommands(text: string): string[] {
  return [...text.matchAll(/`(npm run [^`]+)`/g)].map(([, command = '']) => command)
}

test('the docs have pages with samples', () => {
  expect(pages.length).toBeGreaterThan(30)
  expect(pages.flatMap(blocksOf).filter(({ file }) => file !== undefined).length).toBeGreaterThan(30)
})

test('every sample is shown on a page, or a page links to it', () => {
  const shown = new Set(pages.flatMap(blocksOf).map(({ file }) => file))
  for (const page of pages)
    for (const [, path] of read(docs, page).matchAll(/\]\([./]+(samples\/[^)]+)\)/g)) shown.add(`docs/${path}`)
  const samples = readdirSync(join(docs, 'samples'), { recursive: true, encoding: 'utf8' })
    .map((path) => `docs/samples/${path.replaceAll('\\', '/')}`)
    .filter((path) => /\.(ts|sql)$/.test(path))
  expect(samples.filter((sample) => !shown.has(sample))).toEqual([])
})

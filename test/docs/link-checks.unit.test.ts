import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import { checkLinks } from '../../tools/link-checks.mjs'

const repository = {
  '.gitignore': '/docs/built/\n',
  'README.md': '# Install\n',
  'src/a b.ts': '',
  'docs/built/api.md': '',
  'docs/b.md': '# The `pg.Pool`, [again](b.md)?\n\n## Größe\n\n## Twice\n\n## Twice\n\n<a id="own"></a>\n',
  'docs/c.md': '---\ntitle: C\n---\n\n<!--@include: ../README.md-->\n\n```sh\n# comment\n```\n',
}

function check(page: string): Promise<string> {
  const root = mkdtempSync(join(tmpdir(), 'inorder-links-'))
  onTestFinished(() => {
    rmSync(root, { recursive: true })
  })
  for (const [path, text] of Object.entries({ ...repository, 'docs/a.md': page })) {
    mkdirSync(dirname(join(root, path)), { recursive: true })
    writeFileSync(join(root, path), text)
  }
  return checkLinks(root)
}

describe('the link check', () => {
  test.each([
    ['files and folders', '[a](b.md) [b](../src/) [c](/README.md)'],
    ['a heading of the same page', '# Here\n\n[a](#here)'],
    ['a heading with code and a link', '[a](b.md#the-pgpool-again)'],
    ['a heading with other letters', '[a](b.md#größe)'],
    ['a repeated heading', '[a](b.md#twice-1)'],
    ['a heading in the README of a folder', '[a](..#install)'],
    ['an anchor in HTML', '[a](b.md#own)'],
    ['a line of a source', '[a](../src/a%20b.ts#L1) [b](b.md?plain=1#L1)'],
    ['other sites', '[a](https://example.com/no.md) [b](//example.com)'],
    ['code and comments', '`[a](no.md)`\n\n```\n[a](no.md)\n```\n\n<!-- <a href="no.md"> -->'],
  ])('accepts %s', async (_, page) => {
    expect(await check(page)).toBe('')
  })

  test.each([
    ['a missing file', 'One\ntwo [a](no.md)', '2: no.md is not in the repository'],
    ['a missing image', '---\na: b\n---\n![a](no.svg)', '4: no.svg is not in the repository'],
    ['an image in HTML', '<img src="no.svg">', '1: no.svg is not in the repository'],
    ['a link in a table', '| a |\n| - |\n| [a](no.md) |', '3: no.md is not in the repository'],
    ['a link by reference', '[a]\n\n[a]: no.md', '1: no.md is not in the repository'],
    ['an ignored file', '[a](built/api.md)', '1: built/api.md is not in the repository'],
    ['a name in another case', '[a](B.md)', '1: B.md is not in the repository'],
    ['a path above the root', '[a](../../README.md)', '1: ../../README.md is not in the repository'],
    ['a missing heading', '[a](b.md#twice-2)', '1: b.md#twice-2 names no heading of docs/b.md'],
    ['an included heading', '[a](c.md#install)', '1: c.md#install names no heading of docs/c.md'],
    ['a heading in code', '[a](c.md#comment)', '1: c.md#comment names no heading of docs/c.md'],
    ['a heading of a folder without a README', '[a](/src#a)', '1: /src#a names no heading of src/README.md'],
  ])('reports %s with its line', async (_, page, fault) => {
    expect((await check(page)).split('\n').slice(1)).toEqual([`docs/a.md:${fault}`])
  })
})

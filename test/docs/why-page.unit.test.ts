import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'

const root = fileURLToPath(new URL('../../', import.meta.url))
const page = readFileSync(`${root}docs/reference/why.md`, 'utf8')
const source = readFileSync(`${root}packages/core/src/health/why-answer.ts`, 'utf8')

const otherHeadings = ['Follow a key', 'In the inbox of a consumer', 'See also']

test('every state of why has a heading, with its meaning, what to do and the effect on the order', () => {
  const [, union = ''] = /^export type WhyState =\n([^]*?)\n\n/m.exec(source) ?? []
  const states = [...union.matchAll(/'([\w-]+)'/g)].map(([, state]) => state)
  const headings = [...page.matchAll(/^## (.+)$/gm)].map(([, heading]) => heading)
  expect(states.length).toBeGreaterThan(10)
  expect(headings.toSorted()).toEqual([...states, ...otherHeadings].toSorted())
  const sections = page
    .split(/^## /m)
    .slice(1)
    .filter((section) => !otherHeadings.some((heading) => section.startsWith(heading)))
  for (const section of sections)
    for (const part of ['**Meaning.**', '**What to do.**', '**Order.**']) expect(section).toContain(part)
})

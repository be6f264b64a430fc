import { readdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { available } from '@inorder/harness'
import { describe, expect, test } from 'vitest'
import { emptyServers, expectReadmeOutput, savePrograms } from '../scenarios/readme-programs.ts'
import { openEmptyProject } from './readme-install.ts'

const published = { ok: true, events: 6, keys: 2 }

describe.skipIf(!available('redis', { own: true }))('pnpm installs', { timeout: 900_000 }, () => {
  test("from the git URL as the docs say, and the README's program runs", async () => {
    await using project = await openEmptyProject()
    await writeFile(join(project.folder, 'pnpm-workspace.yaml'), project.block('allowBuilds'))
    await project.type(project.block('pnpm add'))
    const { env } = await emptyServers()
    savePrograms(project.folder)
    await expectReadmeOutput((file) => project.start(`node ${file}`, project.folder, env))
    expect(await project.publish('first-events.mjs')).toEqual(published)
  })

  test('the tarballs as pack says, also a later commit with the command line', async () => {
    await using project = await openEmptyProject()
    // The command line needs overrides with pnpm, so it comes in the second step.
    await project.type(project.block('git clone').replace(' cli ', ' ').replace('npm install', 'pnpm add'))
    await project.type(`echo 'export const later = 1' >> ../inorder/packages/core/src/index.ts`)
    const advice = await project.type('npm --prefix ../inorder run pack -- . cli')
    await writeFile(join(project.folder, 'pnpm-workspace.yaml'), advice.slice(advice.indexOf('overrides:')))
    await project.type(`pnpm add ${/^npm install (.+)/m.exec(advice)?.[1] ?? ''}`)
    expect(await readdir(join(project.folder, 'vendor'))).toHaveLength(6)
    expect(await project.type(`node -p "require('@inorder/core').later"`)).toBe('1\n')
    expect(await project.type('pnpm exec inorder --help')).toContain('doctor')
    expect(await project.publish('first-events.mjs')).toEqual(published)
  })
})

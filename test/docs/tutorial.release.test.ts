import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { available, type Program } from '@inorder/harness'
import { expect, test } from 'vitest'
import { openEmptyProject, pressCtrlC } from '../install/readme-install.ts'
import { emptyServers, expectShownOutput, savePrograms, tutorial } from '../scenarios/readme-programs.ts'
import { shownOutput } from './printed-page.ts'

/** Makes the changes of the tutorial's diffs in a program. */
function patched(program: string): string {
  const sideOf = (diff: string, dropped: RegExp): string => diff.replaceAll(dropped, '').replaceAll(/^./gm, '')
  return tutorial
    .blocks('diff')
    .reduce((text, diff) => text.replace(sideOf(diff, /^\+.*\n/gm), sideOf(diff, /^-.*\n/gm)), program)
}

test.skipIf(!available('redis', { own: true }))(
  'the README and then the tutorial work as printed, from packed tarballs and in one database',
  { timeout: 900_000 },
  async () => {
    await using project = await openEmptyProject()
    const { redis, env, rows } = await emptyServers()
    await project.type(project.block('git clone'))
    savePrograms(project.folder)
    await expectShownOutput((file) => project.start(`node ${file}`, project.folder, env))
    expect(await rows('table invoices')).toEqual([{ order_id: 1, total: 25, paid: true }])

    // The test has its own servers in place of Docker's.
    const commands = tutorial.blocks('sh').flatMap((block) => block.match(/^(?:node|npx) .*/gm) ?? [])
    const outputs = tutorial.blocks('text').slice(1)
    const { folder } = project

    /** Starts the next command of the page, which must contain these words. */
    function start(words: string): Program {
      const command = commands.shift() ?? ''
      expect(command).toContain(words)
      return project.start(command, folder, env)
    }
    async function run(words: string): Promise<Program> {
      const program = start(words)
      expect(await program.end, program.printed()).toMatchObject({ how: 0 })
      return program
    }
    async function expectNextOutput({ printed }: Program): Promise<void> {
      await expect.poll(printed, { timeout: 90_000 }).toMatch(shownOutput(outputs.shift() ?? 'a missing block'))
    }

    const consumerFile = join(folder, 'consume.mjs')
    const original = readFileSync(consumerFile, 'utf8')
    writeFileSync(consumerFile, patched(original))
    const broken = start('consume.mjs')
    await run('write.mjs')
    await expect.poll(broken.printed, { timeout: 90_000 }).toContain('blocks its key')
    await run('write.mjs')
    await expectNextOutput(broken)
    await expectNextOutput(await run('why'))
    await pressCtrlC(broken)
    writeFileSync(consumerFile, original)
    const fixed = start('consume.mjs')
    await run('requeue')
    await expectNextOutput(fixed)

    await redis.kill()
    const waiting = start('write.mjs')
    await expectNextOutput(waiting)
    await pressCtrlC(waiting)
    await redis.restart()
    await expectNextOutput(await run('write.mjs'))
    await expect.poll(() => rows('select from invoices where paid'), { timeout: 90_000 }).toHaveLength(5)
    await expectNextOutput(await run('verify'))
    expect([...commands, ...outputs]).toEqual([])
  },
)

import { join } from 'node:path'
import { available, type Program } from '@inorder/harness'
import { expect, test } from 'vitest'
import { openEmptyProject, pressCtrlC } from '../install/readme-install.ts'
import { emptyServers, expectReadmeOutput, readme } from '../scenarios/readme-programs.ts'
import { printedPage, shownOutput } from './printed-page.ts'

const tutorial = printedPage('docs/tutorial/first-event.md')

test.skipIf(!available('redis', { own: true }))(
  'the README and then the tutorial work as printed, from packed tarballs and in one database',
  { timeout: 900_000 },
  async () => {
    await using project = await openEmptyProject()
    const { redis, env, rows } = await emptyServers()
    await project.type(project.block('git clone'))
    readme.saveFiles(project.folder)
    await expectReadmeOutput((file) => project.start(`node ${file}`, project.folder, env))
    expect(await rows('table invoices')).toEqual([{ order_id: 1, total: 25, paid: true }])

    // The test has its own servers in place of Docker's, and keeps the README's clone, as the tutorial allows.
    const [install = '', ...steps] = tutorial.blocks('sh')
    await project.type(`cd ..\n${install.replace(/^git clone.*/m, '')}`)
    const folder = join(project.folder, '../first-event')
    tutorial.saveFiles(folder)
    const commands = steps.flatMap((step) => step.split('\n')).filter((line) => line.startsWith('npx '))
    const [, ...outputs] = tutorial.blocks('text')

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

    await run('parcel-1')
    await expectNextOutput(await run('events'))
    const relay = start('relay.ts')
    await expectNextOutput(relay)
    const broken = start('tracking.ts parcel-2')
    await expectNextOutput(broken)

    await run('parcel-2')
    await expect.poll(broken.printed).toContain('blocks its key')
    await run('parcel-3')
    await expectNextOutput(broken)
    await expectNextOutput(await run('why'))
    await pressCtrlC(broken)
    const fixed = start('tracking.ts')
    await run('requeue')
    await expectNextOutput(fixed)

    await redis.kill()
    await run('parcel-4')
    await expectNextOutput(relay)
    await redis.restart()
    await expectNextOutput(fixed)
    await expect.poll(() => rows('table tracking_steps')).toHaveLength(8)
    await expectNextOutput(await run('verify'))
    expect([...commands, ...outputs]).toEqual([])
  },
)

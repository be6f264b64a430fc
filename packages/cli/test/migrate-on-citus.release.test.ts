import { citusAvailable, startCitus } from '@inorder/harness'
import { expect, it, onTestFinished } from 'vitest'
import { inorder } from './terminal.ts'

it.skipIf(!citusAvailable())(
  'says that a schema without the step citus is not safe, and keeps the exit code 0',
  async () => {
    const citus = await startCitus()
    onTestFinished(() => citus.stop())
    const migrate = (verb: string) => inorder(['migrate', verb, '--yes', '--url', citus.coordinator.url()])
    await migrate('up')
    await citus.coordinator.query('alter table outbox.events disable trigger citus_force_two_phases')
    const unsafe = await migrate('status')
    expect(unsafe.stdout).toMatch(/citus +not applied.*NOT safe/s)
    expect(unsafe.code).toBe(0)
    const { stdout } = await inorder(['status', '--url', citus.coordinator.url()])
    expect(stdout).toMatch(/^warning +Citus commits.*npx @inorder\/cli migrate up.*npx @inorder\/cli doctor/ms)
    await migrate('up')
    expect((await migrate('status')).stdout).toContain('The schema is up to date.')
  },
)

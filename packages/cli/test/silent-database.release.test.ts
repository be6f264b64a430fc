import { freshDatabase, startProxy } from '@inorder/harness'
import { beforeAll, describe, test } from 'vitest'
import { type Ended, inorder, type TerminalOptions } from './terminal.ts'

const commands = [
  'demo',
  'status',
  'doctor',
  'health',
  'events',
  'why 1',
  'blocked',
  'failed list',
  'requeue 1',
  'pause --topic orders --reason test',
  'purge',
  'migrate up',
  'migrate status',
  'tail',
  'top',
]

let address: string
beforeAll(async () => {
  address = await freshDatabase()
})

describe.concurrent.each(['before', 'after'])('a database that is silent %s the login', (when) => {
  async function silent(command: string, options?: TerminalOptions): Promise<Ended> {
    const url = new URL(address)
    await using proxy = await startProxy(Number(url.port))
    url.port = String(proxy.port)
    if (when === 'before') proxy.freeze()
    else proxy.stallAt = 'begin'
    return await inorder(['--url', url.href, '--statement-timeout', '500', '--yes', ...command.split(' ')], options)
  }

  test.for(commands)('ends %s with exit code 3', async (command, { expect }) => {
    const ended = await silent(command)
    expect(ended.code, ended.stderr).toBe(3)
  })

  test('lets Ctrl-C end migrate up', async ({ expect }) => {
    const interrupt = new AbortController()
    interrupt.abort(new Error('Ctrl-C'))
    expect(await silent('migrate up', { interrupt })).toMatchObject({ code: 130 })
  })
})

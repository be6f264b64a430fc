import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { describe, expect, it } from 'vitest'
import { outboxFixture } from '../support/outbox-fixture.ts'

/** This program has no logger. Its event becomes a dead letter, and one of its functions throws. */
const program = `
import { createOutbox, fromPg } from '@inorder/core'
import { handlerPublisher, permanent } from '@inorder/core/handlers'
import { warnOnce } from '@inorder/core/internal/kit'
import pg from 'pg'
const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL })
const outbox = createOutbox({ client: fromPg(pool) })
const publisher = handlerPublisher({ orders() { throw permanent(new Error('The invoice is missing')) } })
await outbox.relay({ publisher }).drain()
warnOnce('onSignal')(new Error('The metric is unknown'))
await outbox.close()
await pool.end()`

async function outputOf(flags: readonly string[], env: object, before = '') {
  await using fixture = await outboxFixture()
  await fixture.enqueue({ payload: '1' })
  const words = [...flags, '--conditions=@inorder/source', '--input-type=module', '--eval', before + program]
  const options = { cwd: import.meta.dirname, env: { DATABASE_URL: fixture.url, ...env } }
  const { stdout, stderr } = await promisify(execFile)(process.execPath, words, options)
  const linesOf = (text: string): string[] => text.match(/The invoice is missing|The metric is unknown/g) ?? []
  return { stdout: linesOf(stdout), stderr: linesOf(stderr) }
}

describe('a dead letter and a failed function are each reported once', () => {
  const both = ['The invoice is missing', 'The metric is unknown']

  it.each<[string, string[], object]>([
    ['by default', [], {}],
    ['with NODE_NO_WARNINGS', [], { NODE_NO_WARNINGS: '1' }],
    ['with --no-warnings', ['--no-warnings'], {}],
  ])('on stderr %s', async (_, flags, env) => {
    expect(await outputOf(flags, env)).toEqual({ stdout: [], stderr: both })
  })

  it('to a program that prints the process warnings itself', async () => {
    const listen = `process.on('warning', ({ message }) => console.log(message))`
    expect(await outputOf(['--no-warnings'], {}, listen)).toEqual({ stdout: both, stderr: [] })
  })
})

import { createOutbox, fromPg } from '@inorder/core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import {
  type ConsumerFixture,
  consumerFixture,
  poisoned,
  withSkipped,
} from '../../core/test/support/consumer-fixture.ts'
import { type Ended, inorder, objects } from './terminal.ts'

let fixture: ConsumerFixture
beforeAll(async () => {
  fixture = await consumerFixture()
  await poisoned(fixture)
})
afterAll(() => fixture[Symbol.asyncDispose]())

const run = (line: string, { url } = fixture): Promise<Ended> =>
  inorder(line.split(' '), { env: { DATABASE_URL: url } })
const inBilling = (line: string): Promise<Ended> => run(`${line} --schema inbox_billing`)
const textOf = ({ stdout, stderr }: Ended): string => stdout + stderr

describe('the command line on an inbox', () => {
  it.each([
    ['status', /handled.*replicas alive +1.*Event #3 of the key p failed.*Message #1 could not be read/s],
    ['top --once', /replicas.*blocked keys\n +orders\/p .*\n$/s],
    ['health', 'the schema is current, replicas alive: 1'],
    ['relays', /^replica .* receiver /],
    ['events', /orders +a +- +handled/],
    ['why 1', /No key waits for it.*content: \{"body":"hello jane"\}/s],
    ['why 2', 'handled: It was handled at'],
    ['why 3', /stack of the last attempt:\n +at .*consumer-fixture\.ts:\d+/],
    ['why 4', 'It is blocked by #3'],
    ['migrate status', /inbox-0001 +applied/],
    ['requeue 3 --dry-run', /^requeue would change 1 event.\n$/],
    ['replay 2 --dry-run', 'takes effect a second time'],
    ['discard 3 --dry-run', 'never handled'],
    ['erase --key p --dry-run', /No handler runs for an erased event.*The inbox keeps 1/s],
    ['purge --retain-days 0 --dry-run', /14 days, as the consumer asked.*takes effect again/s],
    ['purge --retain-days 0 --force --dry-run', /would delete 1 event.*takes effect again/s],
    ['backoff', 'A consumer has its options in its code'],
  ])('speaks of the consumer in %s', async (line, expected) => {
    const text = textOf(await inBilling(line))
    expect(text).toMatch(expected)
    expect(text).not.toMatch(/relay|publish|outbox|destination/i)
  })

  it.each(['status', 'doctor', 'why 99', 'erase --key p --dry-run'])(
    'prints commands that work in %s',
    async (line) => {
      const printed = textOf(await inBilling(line)).match(/(?<=inorder )[a-z][^`\n]*/g) ?? []
      expect(printed).not.toEqual([])
      for (const command of printed) expect(await run(command), command).toMatchObject({ stderr: '' })
    },
  )

  it.each(['verify', 'relay run', 'relay run --dry-run', 'ordering set total --yes'])('refuses %s', async (line) => {
    expect(await inBilling(line)).toMatchObject({ code: 2, stderr: expect.stringContaining('inbox') as string })
  })

  it('keeps the states of an outbox in JSON', async () => {
    expect(objects(await inBilling('why 2 --json'))).toMatchObject([{ state: 'published' }])
  })
})

describe('a skipped event', () => {
  it('is shown by status, why and events, and the replay that status prints takes only it', async () => {
    await using own = await consumerFixture()
    const text = async (line: string): Promise<string> => textOf(await run(`${line} --schema inbox_billing`, own))
    await withSkipped(own)
    expect(await text('why 1')).toMatch(/^skipped: It was skipped.*\nskipped, 0 attempts/s)
    expect(await text('events --skipped')).toMatch(/^[^\n]*\n +1 +orders +a +paid +skipped[^\n]*\n$/)
    const status = await text('status')
    expect(status).toMatch(/skipped +handled\norders[ 0]+1 +~1\n.*skipped 1 event of type paid/s)
    await run(`${/`inorder (replay.*?)`/.exec(status)?.[1] ?? ''} --yes`, own)
    await expect.poll(() => own.effects()).toEqual(['b1', 'a1'])
  })
})

describe('the command line without a schema', () => {
  it.each(['status', 'why 3', 'requeue 3 --yes', 'health', 'doctor', 'migrate status'])(
    'names the inbox in %s if there is no outbox',
    async (line) => {
      const { code, stderr } = await run(line)
      expect([code, stderr]).toEqual([1, expect.stringContaining('give --schema inbox_billing\n')])
    },
  )

  it('names the inbox next to the status of an outbox, unless the outbox was asked for', async () => {
    await using both = await consumerFixture()
    await createOutbox({ client: fromPg(both.pool) }).migrate()
    expect((await run('status', both)).stderr).toContain('--schema inbox_billing')
    expect((await run('status --schema outbox', both)).stderr).toBe('')
  })
})

describe('migrate', () => {
  it('keeps an inbox one, and makes an outbox of any other schema, which a consumer can still migrate', async () => {
    await using own = await consumerFixture()
    await createOutbox({ client: fromPg(own.pool), schema: 'inbox_old' }).migrate()
    await own.pool.query((await run('migrate sql --schema inbox_printed', own)).stdout)
    const steps = []
    for (const schema of ['inbox_new', 'inbox_printed', 'inbox_billing', 'inbox_old']) {
      expect(await run(`migrate up --yes --schema ${schema}`, own)).toMatchObject({ code: 0 })
      steps.push((await run(`migrate status --schema ${schema}`, own)).stdout.includes('inbox-0001'))
    }
    expect(steps).toEqual([false, false, true, false])
    expect(await own.replica({ name: 'new' }).migrate()).toEqual({ applied: ['inbox-0001', 'inbox-0002'] })
  })
})

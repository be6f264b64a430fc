import { createOutbox, fromPg } from '@inorder/core'
import { memoryBroker, memoryPublisher } from '@inorder/relay-memory'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import {
  type ConsumerFixture,
  consumerFixture,
  consumerSql,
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
    ['erase --topic orders --key p --dry-run', /still wait for their handler are skipped.*The inbox keeps 1/s],
    ['purge --retain-days 0 --dry-run', /14 days, as the consumer asked.*takes effect again/s],
    ['purge --retain-days 0 --force --dry-run', /would delete 1 event.*takes effect again/s],
    ['backoff', 'A consumer has its options in its code'],
  ])('speaks of the consumer in %s', async (line, expected) => {
    const text = textOf(await inBilling(line))
    expect(text).toMatch(expected)
    expect(text).not.toMatch(/relay|publish|outbox|destination/i)
  })

  it.each(['status', 'doctor', 'why 99', 'erase --topic orders --key p --dry-run'])(
    'prints commands that work in %s',
    async (line) => {
      const printed = textOf(await inBilling(line)).match(/(?<=npx @inorder\/cli )[a-z][^`\n]*/g) ?? []
      expect(printed).not.toEqual([])
      // Some of the commands are actions, which must not change the inbox that all these tests share.
      for (const command of printed) expect(await run(`${command} --dry-run`), command).toMatchObject({ stderr: '' })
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
  it('is shown by why and events, and the replay that why prints takes only it', async () => {
    await using own = await consumerFixture()
    const text = async (line: string): Promise<string> => textOf(await run(`${line} --schema inbox_billing`, own))
    await withSkipped(own)
    const why = await text('why 1')
    expect(why).toMatch(/^skipped: It had no effect, because the consumer ignored its type.*\nskipped, 0 attempts/s)
    expect(await text('events --skipped')).toMatch(/^[^\n]*\n +1 +orders +a +paid +skipped[^\n]*\n$/)
    await run(`${/^ +npx @inorder\/cli (replay .*)/m.exec(why)?.[1] ?? ''} --yes`, own)
    await expect.poll(() => own.effects()).toEqual(['b1', 'a1'])
  })
})

describe('the command line without a schema', () => {
  it.each(['status', 'why 3', 'requeue 3 --yes', 'health', 'doctor', 'migrate status'])(
    'names the inbox in %s if there is no outbox',
    async (line) => {
      const { code, stderr } = await run(line)
      expect([code, stderr]).toEqual([1, expect.stringContaining('give --consumer billing\n')])
    },
  )

  it('names the inbox next to the status of an outbox, unless the outbox was asked for', async () => {
    await using both = await consumerFixture()
    await createOutbox({ client: fromPg(both.pool) }).migrate()
    expect((await run('status', both)).stderr).toContain('--consumer billing')
    expect((await run('status --schema outbox', both)).stderr).toBe('')
  })
})

describe('migrate', () => {
  const steps = [...consumerSql.matchAll(/^-- ([\w-]+)$/gm)].map(([, step = '']) => step)
  const inboxSteps = steps.filter((step) => step.startsWith('inbox-'))
  const outboxIn = ({ pool }: ConsumerFixture, schema: string) => createOutbox({ client: fromPg(pool), schema })
  const json = async (line: string, own: ConsumerFixture): Promise<object> => {
    const ended = await run(`${line} --json`, own)
    return { code: ended.code, ...objects(ended)[0] }
  }

  /** Each gets the consumer `new` from what exists in inbox_new to a start. */
  const ways: Record<string, (own: ConsumerFixture) => Promise<unknown>> = {
    up: (own) => run('migrate up --yes --schema inbox_new', own),
    'sql --missing': async (own) => own.pool.query((await run('migrate sql --missing --schema inbox_new', own)).stdout),
  }

  const beginnings: [string, (own: ConsumerFixture) => Promise<unknown>, readonly string[]][] = [
    ['no schema', () => Promise.resolve(), steps],
    ['an outbox that was never used', (own) => outboxIn(own, 'inbox_new').migrate(), inboxSteps],
    ...steps
      .slice(1)
      .map((step): (typeof beginnings)[number] => [
        `an inbox from before ${step}`,
        (own) => own.pool.query(own.replica({ name: 'new' }).migrationSql().split(`-- ${step}\n`)[0] ?? ''),
        steps.slice(steps.indexOf(step)),
      ]),
    ...['migrations', 'settings'].map((table): (typeof beginnings)[number] => [
      `a used inbox whose table ${table} was emptied`,
      async (own) => {
        await own.replica({ name: 'new' }).migrate()
        await (await own.started({ name: 'new' })).stop()
        await own.pool.query(`delete from inbox_new.${table}`)
      },
      steps,
    ]),
  ]

  describe.each(Object.entries(ways))('%s', (_, migrate) => {
    it.each(beginnings)('makes an inbox that its consumer accepts from %s', async (_, begin, missing) => {
      await using own = await consumerFixture()
      await begin(own)
      expect(await json('migrate status --schema inbox_new', own)).toMatchObject({ kind: 'inbox', code: 1, missing })
      expect(await json('migrate up --dry-run --schema inbox_new', own)).toMatchObject({ code: 0, missing })
      await migrate(own)
      expect(await json('migrate status --schema inbox_new', own)).toMatchObject({ code: 0, state: 'current' })
      await own.started({ name: 'new' })
    })
  })

  it('up fails if its role may not run a step', async () => {
    await using own = await consumerFixture()
    await own.pool.query(`delete from inbox_billing.migrations where name = 'inbox-0005'`)
    const url = `${own.url}?options=${encodeURIComponent('-c role=pg_read_all_data')}`
    const { code, stdout, stderr } = await inorder(['migrate', 'up', '--yes', '--consumer', 'billing', '--url', url])
    expect([code, stdout, stderr]).toEqual([1, '', expect.stringContaining('Migrate as that role')])
  })

  it('sql prints the statements of the consumer without a database, and nothing if no step is missing', async () => {
    const { stdout, stderr } = await inorder(['migrate', 'sql', '--schema', 'inbox_billing'])
    expect([stdout, stderr]).toEqual([
      `${fixture.replica().migrationSql()}\n`,
      expect.stringContaining('--kind outbox'),
    ])
    expect(await inBilling('migrate sql --missing')).toMatchObject({ code: 0, stdout: '' })
  })

  it.each<[string, (own: ConsumerFixture) => Promise<unknown>]>([
    ['has an event', ({ pool }) => pool.query(`insert into inbox_mail.events (topic, key) values ('mails', 'jane')`)],
    [
      'had a relay',
      (own) =>
        outboxIn(own, 'inbox_mail')
          .relay({ publisher: memoryPublisher(memoryBroker()) })
          .drain(),
    ],
  ])('keeps an outbox with the name of an inbox that %s, until --kind inbox', async (_, use) => {
    await using own = await consumerFixture()
    await run('migrate up --yes --schema inbox_mail --kind outbox', own)
    expect(await json('migrate status --schema inbox_mail --kind outbox', own)).toMatchObject({ code: 0 })
    await use(own)
    expect(await json('migrate up --yes --schema inbox_mail', own)).toEqual({ code: 0, applied: [] })
    await expect(own.replica({ name: 'mail' }).migrate()).rejects.toMatchObject({ code: 'SCHEMA_TAKEN' })
    expect(await json('migrate status --schema inbox_mail', own)).toMatchObject({ code: 0, kind: 'outbox' })
    expect((await run('migrate status --schema inbox_mail', own)).stderr).toContain('A consumer refuses it')
    expect(await json('migrate status --schema inbox_mail --kind inbox', own)).toMatchObject({ code: 1 })
    expect(await json('migrate up --yes --schema inbox_mail --kind inbox', own)).toEqual({
      code: 0,
      applied: inboxSteps,
    })
    await own.started({ name: 'mail' })
  })

  it('makes an outbox of the schema for which a relay is configured, whatever its name', async () => {
    await using own = await consumerFixture()
    const env = { DATABASE_URL: own.url, INORDER_SCHEMA: 'inbox_mail', INORDER_BROKER_URL: 'redis://broker' }
    for (const line of [
      'migrate up --yes',
      'migrate status',
      'relay run --dry-run',
      'migrate up --yes --schema inbox_new',
    ])
      expect(await inorder(line.split(' '), { env }), line).toMatchObject({ code: 0 })
    await own.started({ name: 'new' })
  })

  it('says that a name in upper case is not that of an inbox', async () => {
    expect((await run('migrate up --dry-run --schema inbox_Billing')).stderr).toContain('counts as an outbox')
  })

  it.each([
    ['migrate up --yes --schema inbox_billing --kind outbox', 2, 'is the inbox of a consumer'],
    ['migrate sql --missing --schema inbox_billing --kind outbox', 2, 'is the inbox of a consumer'],
    ['migrate status --schema inbox_billing --kind outbox', 1, 'is the inbox of a consumer'],
    ['doctor --schema inbox_billing --kind outbox', 1, 'is the inbox of a consumer'],
    ['doctor --schema inbox_mail --kind outbox', 1, 'migrate up --kind outbox --schema inbox_mail'],
    ['migrate up --yes --kind inbox', 2, 'inbox_NAME'],
    ['migrate status --kind inbox', 2, 'inbox_NAME'],
  ])('refuses %s', async (line, code, text) => {
    const ended = await run(line)
    expect([ended.code, textOf(ended)]).toEqual([code, expect.stringContaining(text)])
  })
})

describe.each(['outbox', 'inbox_billing'])('a schema %s that start refuses', (schema) => {
  it.each([
    ['another hash function', 'update $.settings set hash_check = 1'],
    ['no settings', 'delete from $.settings'],
    ['an older version', 'update $.settings set version = 0'],
    [
      'a sequence behind its events',
      `insert into $.events (id, topic, key) overriding system value values (99, 'a', 'b')`,
    ],
    ['a missing table', 'drop table $.slots'],
    [
      'a foreign table',
      `create foreign data wrapper far; create server far foreign data wrapper far;
create foreign table $.more_holds () inherits ($.holds) server far`,
    ],
  ])('for %s fails migrate status, doctor and health', async (_, fault) => {
    await using own = await consumerFixture()
    await using outbox = createOutbox({ client: fromPg(own.pool) })
    await outbox.migrate()
    await own.pool.query(
      `insert into ${schema}.relays (id, relay_group, host, pid, version, expires_at) values ('one', 'default', 'host', 1, '1.0.0', now() + interval '1 hour')`,
    )
    const codes = (): Promise<number[]> =>
      Promise.all(
        ['migrate status', 'doctor', 'health'].map(async (line) => (await run(`${line} --schema ${schema}`, own)).code),
      )
    expect(await codes()).toEqual([0, expect.any(Number), 0])
    await own.pool.query(fault.replaceAll('$', schema))
    const refusing = schema === 'outbox' ? outbox.relay({ publisher: memoryPublisher(memoryBroker()) }) : own.replica()
    await expect(refusing.start()).rejects.toThrow()
    expect(await codes()).toEqual([1, 1, 1])
    const findings = objects(await run(`doctor --json --schema ${schema}`, own))
    const ofSchema = /^(schema|remote-rows|id-sequence)/
    expect(findings.filter(({ id, severity }) => severity === 'error' && ofSchema.test(String(id)))).not.toEqual([])
  })
})

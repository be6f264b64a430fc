import { createOutbox, fromPg, type Relay } from '@inorder/core'
import { freePort, freshDatabase } from '@inorder/harness'
import { memoryBroker, memoryPublisher } from '../../relay-memory/src/index.ts'
import pg from 'pg'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import {
  type ConsumerFixture,
  consumerFixture,
  effect,
  labelOf,
  message,
  type Replica,
} from '../../core/test/support/consumer-fixture.ts'
import { freshReports } from '../../core/test/support/fresh-reports.ts'
import { createDashboard, type DashboardOptions } from '../src/index.ts'

// Three outboxes, and billing with two inboxes, each in its own database. Every place has a row #1.
//
//   outbox eu:   a1 published  ->  billing/east: handled
//   outbox us:   p1 published  ->  billing/west: held
//                lost1 published, and received by neither inbox
//   outbox asia: h1 held
//   an outbox that is never listed: foreign1  ->  billing/west

const pools = new Map<string, pg.Pool>()
const poolOf = (label: string): pg.Pool => pools.get(label) as pg.Pool
const running: (Relay | ConsumerFixture)[] = []

async function startOutbox(label: string): Promise<void> {
  pools.set(label, new pg.Pool({ connectionString: await freshDatabase() }))
  const outbox = createOutbox({ client: fromPg(poolOf(label)) })
  await outbox.migrate()
  const relay = outbox.relay({ publisher: memoryPublisher(memoryBroker()) })
  running.push(relay)
  await relay.start()
}

async function startInbox(label: string): Promise<Replica> {
  const fixture = await consumerFixture()
  running.push(fixture)
  pools.set(label, fixture.pool)
  return fixture.started({
    maxAttempts: 1,
    handlers: {
      orders(event, context) {
        if (labelOf(event) === 'p1') throw new Error('no such customer')
        return effect(event, context)
      },
    },
  })
}

async function publish(label: string, outbox: string, inbox?: Replica): Promise<void> {
  const sent = message(label)
  await poolOf(outbox).query(
    `insert into outbox.events (event_id, topic, key, payload, created_at, status, published_at) values ($1, 'orders', $2, $3, $4, 'published', now())`,
    [sent.eventId, sent.key, sent.payload, sent.createdAt],
  )
  await inbox?.store([sent])
  await inbox?.drain()
}

beforeAll(async () => {
  await Promise.all(['eu', 'us', 'asia'].map(startOutbox))
  await publish('a1', 'eu', await startInbox('east'))
  const west = await startInbox('west')
  await publish('p1', 'us', west)
  await west.store([message('foreign1')])
  await publish('lost1', 'us')
  await poolOf('asia').query(
    `insert into outbox.events (topic, key, status, attempts, failed_at, last_error) values ('orders', 'h', 'held', 1, now(), 'too large')`,
  )
  for (const [label, pool] of pools) await freshReports(pool, /east|west/.test(label) ? 'inbox_billing' : 'outbox')
  pools.set('dead', new pg.Pool({ connectionString: `postgres://jane:hunter2@127.0.0.1:${await freePort()}/shop` }))
})
afterAll(async () => {
  for (const each of running) await each[Symbol.asyncDispose]()
  for (const pool of pools.values()) if (!pool.ended) await pool.end()
})

function optionsOf(outboxes = ['eu', 'us', 'asia'], inboxes = ['east', 'west']): DashboardOptions {
  return {
    client: fromPg(poolOf('eu')),
    outboxes: outboxes.map((label) => ({ label, client: fromPg(poolOf(label)) })),
    consumers: inboxes.map((label) => ({ name: 'billing', label, client: fromPg(poolOf(label)) })),
    authorize: () => 'jane',
  }
}

/** Follows redirects. The text of the page has each link's target in brackets. */
async function ask(path: string, options = optionsOf(), form?: string): Promise<string> {
  await using dashboard = createDashboard(options)
  const init = form === undefined ? {} : { method: 'POST', headers: { 'sec-fetch-site': 'same-origin' }, body: form }
  const url = new URL(path, 'http://localhost/')
  const response = await dashboard.fetch(new Request(url, init))
  const to = response.headers.get('location')
  if (to !== null) return await ask(new URL(to, url).href, options)
  return (await response.text()).replaceAll(/<a [^>]*href="([^"]*)"[^>]*>/g, '[$1]').replaceAll(/<[^>]*>/g, '')
}

/** The places in which an operator has acted with this reason. */
async function changedFor(reason: string): Promise<string[]> {
  const schemas = { eu: 'outbox', us: 'outbox', asia: 'outbox', east: 'inbox_billing', west: 'inbox_billing' }
  const found = Object.entries(schemas).map(async ([label, schema]) => {
    const { rows } = await poolOf(label).query(`select from ${schema}.audit where filter ->> 'reason' = $1`, [reason])
    return rows.map(() => label)
  })
  return (await Promise.all(found)).flat()
}

const lists = ['events', 'blocked', 'failures', 'activity', 'search?q=%231']

describe('a dashboard of three outboxes and a consumer with two inboxes', () => {
  it.each([...lists, 'event?id=1', 'events?before=1'])('has a section for each place in %s', async (path) => {
    expect(await ask(path)).toMatch(
      /In the outbox eu.*In the outbox us.*In the outbox asia.*In the inbox of billing\/east.*In the inbox of billing\/west/s,
    )
  })

  it.each([
    [
      'now',
      /Outbox asia: .*\[~outbox~asia\/event\?id=1]Open.*billing\/west: .*\[~inbox_billing~west\/event\?id=1]Open/s,
    ],
    ['failures', /too large.*\[~outbox~asia\/action.*no such customer.*\[~inbox_billing~west\/action/s],
    ['~outbox~us', /only the outbox us, and not the outbox eu.*\[\.\.\/now\?]Show the whole path/],
    ['~outbox~asia/action?verb=discard&id=1', /Discard in the outbox asia.*#1 of h/s],
    ['~inbox_billing~west/event?id=1', /its pathOutbox uspublished \[\.\.\/~outbox~us\/event\?id=1]Open #1\s+Handle/],
    ['search?q=a', /All events of a were handled by billing\/east\..*eu \[~outbox~eu.*east \[~inbox_billing~east/s],
    ['search?q=p', /billing\/west: an event of p: held.*\[~inbox_billing~west\/event\?id=1]Open/s],
    ['search?q=h', /Outbox asia: an event of h: held.*\[~outbox~asia\/event\?id=1]Open/s],
    ['search?q=lost', /an event of lost: not received.*\[~outbox~us\/event\?id=2]Open/s],
  ])('leads from %s to the right database', async (path, expected) => {
    expect(await ask(path)).toMatch(expected)
  })

  it.each([
    ['~outbox~asia/now', ' --outbox asia'],
    ['~outbox~asia/event?id=1', ' --outbox asia'],
    ['~inbox_billing~west/event?id=9', 'npx @inorder/cli status --consumer billing/west'],
  ])('names the shard in the command of %s', async (path, command) => {
    expect(await ask(path)).toContain(command)
  })

  it.each([
    [
      'now',
      ['eu', 'us'],
      ['east'],
      /^\s*Healthy.*npx @inorder\/cli verify --outbox eu --outbox us --consumer billing\/east/s,
    ],
    ['now', ['eu', 'us'], [], /^\s*Healthy/],
    ['now', [], ['east', 'west'], /billing\/west: .*no such customer/s],
    ['search?q=p', ['eu', 'us'], [], 'All events of p were published.'],
    ['search?q=p', [], ['east', 'west'], 'billing/west: an event of p: held'],
    ['now', ['eu', 'us'], ['west'], 'billing/west has 1 recent event that no given outbox has'],
    ['search?q=a', [], ['east'], 'All of its events were handled'],
    ['search?q=a', ['us', 'asia'], ['east', 'west'], /^(?!.*Healthy).*more events may be waiting/s],
    ['search?q=a', ['us'], ['east', 'west'], /^(?!.*Healthy).*Warning.*no given outbox has/s],
  ])('answers %s for the outboxes %j and the inboxes %j', async (path, outboxes, inboxes, expected) => {
    expect(await ask(path, optionsOf(outboxes, inboxes))).toMatch(expected)
  })

  it.each([...lists, 'now', 'search?q=a', '~outbox~eu/event?id=1'])(
    'names dead shards in %s without their password, and shows the others',
    async (path) => {
      const text = await ask(path, optionsOf(['dead', 'eu'], ['dead', 'east']))
      expect(text).toMatch(/Outbox dead ?cannot be read.*billing\/dead ?cannot be read.*billing\/east/s)
      expect(text).not.toMatch(/^\s*Healthy|were handled|hunter2/)
    },
  )

  it.each([
    [{ outboxes: ['eu'] }, 'must each have a label'],
    [{ outboxes: [{ label: 'EU' }] }, 'lower-case'],
    [{ outboxes: [{ label: 'eu', url: 'postgres://' }] }, 'eu has url'],
    [{ outboxes: [{ label: 'eu', client: {} }] }, 'fromPg'],
    [{ outboxes: [{ label: 'eu' }, { label: 'eu', schema: 'other' }] }, 'twice'],
    [{ outboxes: [{ label: 'eu' }, { label: 'us' }] }, 'the same client and schema'],
    [{ outboxes: [], consumers: [] }, 'must not be empty'],
    [{ consumers: [{ name: 'a', label: 'eu' }, { name: 'a' }] }, 'give each of its inboxes a label'],
    [{ schemas: ['*'] }, /outboxes.* must be left out/],
  ])('refuses %j', (options, expected) => {
    expect(() => createDashboard({ ...optionsOf(), ...options } as DashboardOptions)).toThrow(expected)
  })

  it.each([
    ['action', ['eu', 'us'], 'does not say which outbox'],
    ['~outbox~us/action', ['eu'], 'no such outbox or inbox'],
    ['~inbox_billing/action', ['eu'], 'no such outbox or inbox'],
  ])('changes nothing when an old page sends %s, and the outboxes are %j', async (path, outboxes, expected) => {
    expect(await ask(path, optionsOf(outboxes), 'verb=replay&id=1&reason=old')).toContain(expected)
    expect(await changedFor('old')).toEqual([])
  })

  it.each([
    ['us', '~outbox~us', 'replay'],
    ['asia', '~outbox~asia', 'requeue'],
    ['west', '~inbox_billing~west', 'discard'],
  ])('changes the row #1 only in %s', async (label, folder, verb) => {
    expect(await ask(`${folder}/action`, optionsOf(), `verb=${verb}&id=1&reason=${verb}`)).toMatch(
      /is queued|was deleted/,
    )
    expect(await changedFor(verb)).toEqual([label])
  })
})

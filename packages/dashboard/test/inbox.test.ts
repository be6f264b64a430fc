import { createOutbox, fromPg } from '@inorder/core'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import {
  type ConsumerFixture,
  consumerFixture,
  poisoned,
  withSkipped,
} from '../../core/test/support/consumer-fixture.ts'
import { createDashboard, type Dashboard } from '../src/index.ts'

let fixture: ConsumerFixture
let replica: Awaited<ReturnType<typeof poisoned>>
let dashboard: Dashboard
beforeAll(async () => {
  fixture = await consumerFixture()
  replica = await poisoned(fixture)
  const client = fromPg(fixture.pool)
  await createOutbox({ client }).migrate()
  dashboard = createDashboard({ client, schemas: ['outbox', 'inbox_*'], authorize: () => 'jane' })
})
afterAll(async () => {
  await dashboard.close()
  await fixture[Symbol.asyncDispose]()
})

async function get(path: string, init?: RequestInit): Promise<string> {
  return (await dashboard.fetch(new Request(`http://localhost/${path}`, init))).text()
}

describe('the dashboard of an inbox', () => {
  it.each([
    ['now', /Event #3 of the key p failed.*Message #1 could not be read.*Replicas/s],
    ['events?state=published', 'Handled events'],
    ['event?id=1', /No key waits for it.*Discard.*hello jane/s],
    ['event?id=2', 'Handle again'],
    ['event?id=3', /Handle event #3 of p. The later events of its key follow in sequence.\s+Reason/],
    ['event?id=3', /Stack of the last attempt\s+at .*consumer-fixture\.ts:\d+/],
    ['action?verb=replay&id=2', 'takes effect a second time'],
    ['action?verb=pause&topic=orders', 'Stop handling the topic orders'],
    ['key?topic=orders&key=a', 'All of its events were handled'],
    ['failures', 'Show the message'],
    ['search?q=nothing', 'Handled and failed events'],
  ])('speaks of the consumer in %s', async (path, expected) => {
    const text = (await get(`~inbox_billing/${path}`)).replaceAll(/<[^>]*>/g, '')
    expect(text).toMatch(expected)
    expect(text).not.toMatch(/relay|publish|outbox|destination/i)
  })

  it('neither lists an unreadable message as a blocked key, nor offers to requeue it', async () => {
    expect((await get('~inbox_billing/blocked')).match(/event\?id=\d+/g)).toEqual(['event?id=3'])
    expect(await get('~inbox_billing/event?id=1')).not.toContain('value="requeue"')
  })

  it('shows a skipped event as one, and its button cannot double an effect', async () => {
    await using own = await consumerFixture()
    await withSkipped(own)
    const pages = createDashboard({ client: fromPg(own.pool), schema: 'inbox_billing', authorize: () => 'jane' })
    onTestFinished(() => pages.close())
    const text = async (path: string, init?: RequestInit): Promise<string> =>
      (await (await pages.fetch(new Request(`http://localhost/${path}`, init))).text()).replaceAll(/<[^>]*>/g, '')
    expect((await text('events?state=skipped')).match(/#\d+/g)).toEqual(['#1'])
    expect((await text('events?state=published')).match(/#\d+/g)).toEqual(['#2'])
    expect(await text('event?id=1')).toMatch(/had no effect.*Handle now/s)
    expect(await text('key?topic=orders&key=a')).toContain('1 ignored')
    const form = { method: 'POST', headers: { 'sec-fetch-site': 'same-origin' }, body: 'verb=skipped&id=1' }
    await text('action', form)
    await expect.poll(() => own.effects()).toEqual(['b1', 'a1'])
    expect(await text('action', form)).toContain('Nothing was changed')
  })

  it('leads from the list of schemas to the requeue of a poison event in two clicks', async () => {
    await expect.poll(() => get('')).toContain('href="~inbox_billing/event?id=3"')
    expect(await get('~inbox_billing/event?id=3')).toContain('<button>Requeue</button>')
    replica.fix()
    const form = { method: 'POST', headers: { 'sec-fetch-site': 'same-origin' }, body: 'verb=requeue&id=3' }
    expect(await get('~inbox_billing/action', form)).toContain('The replica handles it next.')
    await expect.poll(() => fixture.effects()).toEqual(['a1', 'p1', 'p2'])
  })
})

import { expect, it } from 'vitest'
import { bothEnds, type Ends } from './both-ends.ts'
import type { Ended } from './terminal.ts'
import { reportDamage } from './verify-cases.ts'

/** Returns the lines after the result. */
const stepOf = async ({ verify }: Ends, ...flags: string[]): Promise<string> =>
  (await verify(...flags)).stdout.replace(/^.*^billing: [^\n]*\n/ms, '')
const inInbox = ({ shop, billing }: Ends, line: string): Promise<Ended> =>
  shop.cli(...line.split(' '), '--consumer', `billing=${billing.url}`)
const pause = (ends: Ends, topic = 'orders', reason = 'repair'): Promise<Ended> =>
  inInbox(ends, `pause --topic ${topic} --reason ${reason} --yes`)

async function running(): Promise<Ends> {
  const ends = await bothEnds()
  await ends.send('a1')
  await ends.deliver('a1')
  return ends
}

it.each([
  ['a type without a handler', { type: `'refunded'` }, ['orders']],
  ['a topic that it has never read', { topic: `'carts'`, type: `'refunded'` }, ['orders', 'carts']],
])('verify pauses a stopped consumer that lacks only %s, as after a restore', async (_, columns, topics) => {
  const ends = await running()
  await ends.replica.stop()
  await ends.send('b1', columns)
  expect((await stepOf(ends)).match(/(?<=^ {2}npx @inorder\/cli pause --topic )\w+/gm)).toEqual(topics)
})

it('verify advises no repair and no resume during a young pause, or while no replica runs', async () => {
  const ends = await running()
  await pause(ends)
  expect(await stepOf(ends, '--grace', '600000')).toMatch(/^[^`]*verify again in 600 s\.\n$/)
  await ends.replica.stop()
  expect(await stepOf(ends)).toMatch(/^billing is paused\. Now start billing.*\n$/)
})

it('verify waits while events from before the pause arrive, but not for delayed events', async () => {
  const ends = await running()
  await ends.send('a2')
  await pause(ends)
  await expect.poll(() => stepOf(ends)).toContain('npx @inorder/cli repair')
  await ends.deliver('a2')
  // The arrival must still count as recent on a slow machine.
  await ends.billing.pool.query(
    `update inbox_billing.events set ready_at = now() + interval '1 min' where payload = 'a2'`,
  )
  expect(await stepOf(ends)).toContain('may still be reading its backlog')
  await ends.shop.pool.query(`update outbox.events set ready_at = now(), published_at = now() where payload = 'a2'`)
  expect((await ends.verify()).stdout).toMatch(
    /1 unhandled: paused in the inbox\.\n.*expired.*discarded.*npx @inorder\/cli resume/s,
  )
})

it('verify resumes only its own pauses, and only when it has compared every topic', async () => {
  const ends = await running()
  await ends.send('b1', { topic: `'carts'` })
  await ends.deliver('b1')
  await pause(ends)
  await pause(ends, 'carts', 'maintenance')
  await expect.poll(() => stepOf(ends, '--topic', 'orders')).toMatch(/^.* add the topic carts to --topic\.\n$/)
  expect((await stepOf(ends)).match(/resume --topic \w+/g)).toEqual(['resume --topic orders'])
})

it('verify repairs under a pause with another reason, and leaves that pause to the operator', async () => {
  const ends = await bothEnds()
  await ends.send('a1')
  await pause(ends, 'orders', 'restore')
  await expect.poll(() => stepOf(ends, '--topic', 'orders')).toContain('npx @inorder/cli repair')
  await inInbox(ends, 'repair --topic orders --yes')
  expect(await stepOf(ends)).toBe('')
})

it('the other commands send the operator to verify during a pause for a repair', async () => {
  const ends = await running()
  await pause(ends)
  await ends.send('a2')
  await ends.deliver('a2')
  for (const line of ['status', 'why a', 'doctor'])
    expect((await inInbox(ends, line)).stdout).toMatch(/^(?!.*npx @inorder\/cli resume).*npx @inorder\/cli verify/s)
})

it('verify asks about a late event that a held event lacks, because a repair in order would do nothing', async () => {
  const ends = await bothEnds()
  await ends.send('p8 p9 p1')
  await ends.deliver('p9 p1')
  expect(await stepOf(ends)).toMatch(/^(?!.*^ +inorder).*--give-up late/ms)
})

it('verify dismisses a report of damage if its list of topics is complete', async () => {
  const ends = await running()
  await reportDamage(ends)
  expect(await stepOf(ends, '--topic', 'orders')).toContain('\n  npx @inorder/cli discard --type inorder.damage')
  await ends.send('b1', { topic: `'carts'` })
  await ends.deliver('b1')
  expect(await stepOf(ends, '--topic', 'orders')).not.toContain('discard')
})

it('verify still asks for a binding if only a repair has brought events of the topic', async () => {
  const ends = await running()
  await ends.send('b1', { topic: `'carts'` })
  await inInbox(ends, 'repair --topic carts --yes')
  await ends.replica.drain()
  await ends.send('b2', { topic: `'carts'` })
  expect(await stepOf(ends, '--topic', 'orders', 'carts')).toMatch(/add any binding.* for the topic carts/)
})

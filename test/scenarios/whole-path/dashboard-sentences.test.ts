import { transient } from '@inorder/core/handlers'
import { expect, it } from 'vitest'
import { labelOf, message } from '../../../packages/core/test/support/consumer-fixture.ts'
import { watchedInbox } from './waiting-fixture.ts'

const patience = { timeout: 30_000, interval: 200 }

/** Starts a replica whose handler throws what `errorOf` returns, and gives it the events with these labels. */
async function failingFor(labels: string, errorOf: (label: string) => unknown) {
  const watched = await watchedInbox()
  const handled: string[] = []
  const replica = await watched.start({
    handlers: {
      orders(event) {
        const error = errorOf(labelOf(event))
        if (error instanceof Error) throw error
        handled.push(labelOf(event))
      },
    },
  })
  await replica.store(labels.split(' ').map((label) => message(label, { id: '' })))
  return { ...watched, replica, handled, operator: replica.operator({ actor: 'jane' }) }
}

it('every page and command shows the error of a handler together with its cause', async () => {
  const cause = new Error('The request failed', { cause: new Error('Status code 503') })
  const { replica, page, cli, operator } = await failingFor('a1 a2 b1 c1 d1', (label) =>
    label < 'c' ? new Error('No tax', { cause }) : new Error('No mail', { cause }),
  )
  await replica.drain()
  const { groups } = await operator.failures()
  expect(groups).toHaveLength(2)
  const group = groups.find(({ example }) => example?.includes('No tax'))?.fingerprint ?? ''
  for (const path of [
    'failures',
    'blocked',
    'events?state=held',
    'key?topic=orders&key=a',
    `action?verb=recover&group=${group}`,
  ])
    expect(await page(path), path).toMatch(/No tax.{1,30}Status code 503/)
  expect(await page('now')).toMatch(/block their keys.{1,80}No (tax|mail).{1,30}Status code 503/)
  for (const words of [['failed', 'groups'], ['failed', 'list'], ['blocked']])
    expect((await cli(...words)).stdout).toContain('Error: No tax < Error: Status code 503')
  expect((await cli('status')).stdout).toMatch(/Status code 503\n +led to +Error: No (tax|mail)/)
})

it('a stopped requeue offers a command for the rest, and is forgotten when its group is empty', async () => {
  let broken = ['a1', 'b1', 'c1', 'd1']
  const { replica, page, press, cli, operator, handled } = await failingFor('a1 b1 c1 d1', (label) =>
    broken.includes(label) ? new Error('No answer') : undefined,
  )
  await replica.drain()
  const group = (await operator.failures()).groups[0]?.fingerprint ?? ''
  await press(`verb=recover&group=${group}`)
  await expect.poll(() => page('failures'), patience).toContain('It has not tried 3 events')
  expect(await page('failures')).toContain(`requeue --group ${group} --canary 4 --consumer billing`)
  const { stdout } = await cli('requeue', '--group', group, '--yes')
  expect(stdout).toMatch(new RegExp(`Not tried: 3 events.*\n.* requeue --group ${group} --canary 4 --consumer billing`))

  broken = ['c1']
  await cli('requeue', '--group', group, '--canary', '4', '--yes')
  await replica.drain()
  expect(handled.toSorted()).toEqual(['a1', 'b1', 'd1'])
  broken = []
  await cli('requeue', '--group', group, '--yes')
  expect(await page('failures')).toContain('with 0 events handled. No event has this error any more.')
  expect(await page('failures')).not.toContain('It stopped')
})

it('the actions of a held event do not promise that a paused key continues, and Activity names the key', async () => {
  let error: Error | undefined = new Error('No address')
  const { replica, page, press, operator } = await failingFor('a1 a2', () => error)
  await replica.drain()
  expect(await page('action?verb=discard&id=1')).toContain('and unblock 1 event behind it')
  await operator.pause({ topic: 'orders', key: 'a' }, { reason: 'wrong price' })
  expect(await page('event?id=1')).toMatch(/jane paused its key.*wrong price.*Its key is paused/)
  expect(await page('action?verb=discard&id=1')).toMatch(/^(?!.*unblock).*Its key is paused/)
  error = undefined
  expect(await press('verb=requeue&id=1')).toContain('It waits until you end the pause')
  await operator.resume({ topic: 'orders', key: 'a' })
  expect((await operator.audit()).rows.map(({ verb, reason, keys }) => [verb, reason, keys])).toEqual([
    ['release', null, ['a']],
    ['requeue', null, ['a']],
    ['hold', 'wrong price', ['a']],
  ])
})

it('the preview of a discard counts the events behind an event that retries without counted attempts', async () => {
  const { page } = await failingFor('a1 a2 a3', () => transient(new Error('No answer')))
  await expect.poll(() => page('action?verb=discard&id=1'), patience).toContain('and unblock 2 events behind it')
})

it('a pasted error that is longer than a key finds its event', async () => {
  const text = `The service answered: ${'é and more '.repeat(300)}`
  const { replica, dashboard } = await failingFor('a1', () => new Error(text))
  await replica.drain()
  const answer = await dashboard.fetch(new Request(`http://localhost/search?q=${encodeURIComponent(`Error: ${text}`)}`))
  expect(answer.headers.get('location')).toMatch(/event\?id=1$/)
})

it('the action now does not promise the sequence for a scheduled event, whose key has not waited for it', async () => {
  const { billing, page } = await watchedInbox()
  await billing.pool.query(
    `insert into inbox_billing.events (topic, key, status, available_at) values ('orders', 'a', 'scheduled', now() + interval '1 h')`,
  )
  expect(await page('action?verb=now&id=1')).toMatch(/^(?!.*in sequence).*Its key has not waited for it/)
})

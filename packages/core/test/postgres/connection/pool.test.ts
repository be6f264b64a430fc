import { expect, it } from 'vitest'
import { fromPg } from '../../../src/index.ts'
import { Session } from '../../../src/postgres/connection/session.ts'
import { outboxFixture } from '../../support/outbox-fixture.ts'

it('sessions that begin to listen at the same time get each notification once', async () => {
  await using fixture = await outboxFixture()
  const client = fromPg(fixture.pool)
  const heard: unknown[] = []
  const channels: string[] = []
  const listens = { client, timeoutMs: 20_000, channels: () => channels }
  const [first, second] = [
    new Session({ ...listens, onNotification: (_, text) => heard.push(text) }),
    new Session(listens),
  ]
  // Both have a connection before either listens, so that their LISTENs overlap.
  await Promise.all([first.connect(), second.connect()])
  channels.push('news')
  await Promise.all([first.connect(), second.connect()])
  await fixture.pool.query(`notify news, 'one'`)
  await expect.poll(() => heard).toContain('one')
  // A server sends what it was notified of before it answers the next statement.
  for (const session of [first, second]) await session.run({ text: 'select 1', values: [] })
  await Promise.all([first.close(), second.close()])
  expect(heard).toEqual(['one'])
})

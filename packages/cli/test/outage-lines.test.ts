import { expect, onTestFinished, test } from 'vitest'
import { databaseFixture } from './database.ts'

test.each(['status', 'relays', 'top --once'])(
  '%s names the broker in an outage, and its JSON keeps the star',
  async (line) => {
    const { pool, cli } = await databaseFixture()
    onTestFinished(() => pool.end())
    await pool.query(
      `insert into outbox.relays (id, relay_group, host, pid, version, expires_at, state)
     values ('relay-1', 'default', 'host', 1, '1.0.0', now() + interval '1 hour', $1)`,
      [{ unavailable: [{ destination: '*', forMs: 13_000, cause: 'refused' }] }],
    )
    const { stdout } = await cli(...line.split(' '))
    expect(stdout).toContain('the broker')
    expect(stdout).not.toContain('*')
    expect((await cli(...line.split(' '), '--json')).stdout).toContain('"destination":"*"')
  },
)

import { describe, expect, it } from 'vitest'
import { reset } from './backfill-ends.ts'
import { asOperator, rebuildEnds } from './rebuild-ends.ts'

describe('a reset that deletes too little', () => {
  it('is refused before the copy if it leaves rows or reaches no table, unless it is trusted', async () => {
    const { refusal, rebuild } = await rebuildEnds()
    for (const [text, reason] of [
      ["delete from effects where label = 'x1'", 'leaves rows in the table effects'],
      ["delete from effects where label = 'b1'", 'leaves rows in the table effects'],
      ['select 1', 'reaches no table'],
    ] as const) {
      const progressAndReason = await refusal('--reset', text, '--json')
      expect(progressAndReason).toMatch(new RegExp(`${reason}.*--trust-reset`))
      expect(progressAndReason).not.toContain('"step":"copy"')
    }
    expect(await rebuild('--reset', "delete from effects where label = 'b1'", '--trust-reset')).toBe('a1 a1 b1')
    expect(await rebuild('--reset', 'select 1', '--trust-reset')).toBe('a1 a1 a1 b1 b1')
  })

  it('is refused if a policy hides rows from it, and a truncate works', async () => {
    const { billing, shop, replica, effects } = await rebuildEnds()
    await billing.pool.query(`alter table effects enable row level security;
      create policy own on effects using (label = 'a1')`)
    const flags = ['--topic', 'orders', '--yes', '--consumer', `billing=${await asOperator(billing)}`]
    const { code, stderr } = await shop.cli('backfill', ...flags, '--reset', 'delete from effects')
    await replica.drain()
    expect([code, stderr, await effects()]).toEqual([2, expect.stringContaining('row-level security'), 'a1 b1'])
    expect((await shop.cli('backfill', ...flags, ...reset)).code).toBe(0)
    await replica.drain()
    expect(await effects()).toBe('a1 b1')
  })

  it('is refused if it ends the transaction of the backfill, also if it is trusted', async () => {
    const { refusal } = await rebuildEnds()
    for (const text of ['rollback', 'truncate effects; commit'])
      expect(await refusal('--reset', text, '--trust-reset')).toContain('The reset failed')
  })
})

describe('a reset that deletes too much', () => {
  it('is refused if it cascades to a table that it does not name, also if it is trusted', async () => {
    const { refusal, rebuild, billing } = await rebuildEnds()
    await billing.pool.query(`alter table effects add unique (label);
      create table notes (label text references effects (label) on delete cascade); insert into notes values ('a1')`)
    for (const text of ['delete from effects', 'truncate effects cascade', 'delete from effects -- No footnotes.'])
      expect(await refusal('--reset', text, '--trust-reset')).toContain('the table notes, which it does not name')
    expect((await billing.pool.query('table notes')).rowCount).toBe(1)
    expect(await rebuild('--reset', 'delete from effects -- This also empties notes.')).toBe('a1 b1')
  })

  it.each([
    ['has the name of another topic', 'cards', 'truncate cards'],
    ['is one more than the backfill has topics', 'notes', 'truncate effects, notes'],
  ])('is refused if a table %s, unless it is trusted or the backfill has that topic', async (_, table, text) => {
    const { refusal, rebuild, backfill, billing, send, replica } = await rebuildEnds()
    await billing.pool.query(`create table ${table} (id int)`)
    await send('c1', { topic: `'cards'` })
    await replica.deliver('c1')
    expect(await refusal('--reset', text)).toMatch(/leaves out the topic cards.*--trust-reset/)
    expect((await backfill('--reset', text, '--trust-reset')).code).toBe(0)
    expect(await rebuild('--topic', 'cards', '--reset', `truncate effects, ${table}`)).toBe('a1 b1 c1')
  })
})

describe('a right reset', () => {
  it('may have several statements', async () => {
    const { rebuild, billing } = await rebuildEnds()
    await billing.pool.query('create table notes (id int)')
    expect(await rebuild('--reset', 'delete from notes; delete from effects;')).toBe('a1 b1')
  })

  it('may update the rows, and takes effect only once', async () => {
    const { rebuild } = await rebuildEnds()
    expect(await rebuild('--reset', "update effects set label = label || '!'")).toBe('a1! a1 b1! b1')
  })

  it('may leave the rows of another topic in a table that both topics share', async () => {
    const { rebuild, send, replica } = await rebuildEnds()
    await send('c1', { topic: `'cards'` })
    await replica.deliver('c1')
    expect(await rebuild('--reset', "delete from effects where label <> 'c1'")).toBe('a1 b1 c1')
  })

  it('may reach a table whose trigger writes to audit.events, which is no outbox', async () => {
    const { rebuild, billing } = await rebuildEnds()
    await billing.pool.query(`create schema audit; create table audit.events (what text);
      create function note() returns trigger language plpgsql as
        $$ begin insert into audit.events values (tg_op); return null; end $$;
      create trigger noted after insert on effects for each row execute function note()`)
    expect(await rebuild(...reset)).toBe('a1 b1')
  })
})

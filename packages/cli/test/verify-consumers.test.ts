import { randomUUID } from 'node:crypto'
import { fromPg } from '@inorder/core'
import { verifyConsumer } from '@inorder/core/watch'
import { freePort } from '@inorder/harness'
import { describe, expect, it, vi } from 'vitest'
import { bothEnds, published } from './both-ends.ts'
import { proofCases } from './proof-cases.ts'
import { objects } from './terminal.ts'
import { cases, swapped } from './verify-cases.ts'

describe('verify with a consumer', () => {
  it.each(Object.entries({ ...cases, ...proofCases }))(
    'when %s',
    async (_, { send, columns, first, deliver, last, flags = [], code, counts, report = {}, says }) => {
      const ends = await bothEnds()
      if (send !== undefined) await ends.send(send, columns)
      await first?.(ends)
      if (deliver !== undefined) await ends.deliver(deliver)
      await last?.(ends)
      const ended = await ends.verify('--json', ...flags)
      const [found] = objects(ended)
      expect(found).toMatchObject({ ...report, counts })
      expect(Object.fromEntries(Object.entries(found?.['counts'] ?? {}).filter(([, count]) => count !== 0))).toEqual(
        counts,
      )
      expect(ended.code).toBe(code)
      // A period is read through other indexes than the whole outbox, and must give the same answer.
      const period = flags.includes('--published-from') ? [] : ['--published-from', '2000-01-01']
      const [ofPeriod] = objects(await ends.verify('--json', ...period, ...flags))
      for (const field of ['counts', 'findings', 'unlisted', 'isComplete'])
        expect(ofPeriod?.[field]).toEqual(found?.[field])
      if (says !== undefined) expect((await ends.verify(...flags)).stdout).toMatch(says)
      if (deliver !== swapped.deliver) return
      const { stdout } = await ends.shop.cli('why', 'a', '--consumer', `billing=${ends.billing.url}`)
      expect({
        isLate: /billing: .*: out-of-order\. /.test(stdout),
        requeued: stdout.includes('had requeued'),
        undecided: stdout.includes('overlapped'),
      }).toEqual({
        isLate: ['outOfOrder', 'requeued', 'undecided'].some((disorder) => disorder in counts),
        requeued: 'requeued' in counts,
        undecided: 'undecided' in counts,
      })
    },
  )

  it('agrees with why about a swap', async () => {
    const { shop, billing, send, deliver } = await bothEnds()
    await send('a1 a2')
    await deliver('a2 a1')
    expect((await shop.cli('why', 'a', '--consumer', `billing=${billing.url}`)).stdout).toMatch(
      /billing: .*: out-of-order\. .*\n$/,
    )
  })

  it('does not say verified for a period without events, and names a wrong period or database', async () => {
    const { verify } = await bothEnds()
    expect(await verify('--published-from', '2020-01-01')).toMatchObject({
      code: 0,
      stdout: expect.not.stringContaining('verified') as string,
    })
    expect(await verify('--published-from', '2999-01-01')).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('future') as string,
    })
    expect((await verify('--schema', 'outbx')).stderr).toMatch(/no outbox "outbx". Check/)
  })

  it('says that events in flight are not judged, in its last line too', async () => {
    const { send, deliver, verify } = await bothEnds()
    await send('a1 b1')
    await deliver('a1')
    expect((await verify('--grace', '600000')).stdout).toMatch(
      /billing: the last 600 s are not judged, and no older event is missing: (?!.*again).*\n$/,
    )
  })

  it('prints a repair that keeps the order, and lets the operator choose what happens to late events', async () => {
    const { shop, billing, replica, send, deliver, verify } = await bothEnds()
    const obey = async (output: string, command: RegExp): Promise<string> => {
      const { stdout } = await shop.cli(...(command.exec(output)?.[1]?.split(' ') ?? []), '--yes')
      await replica.drain()
      return stdout
    }
    await send('a1 a2')
    await send('b1', { published_at: `clock_timestamp() + interval '2 ms'` })
    await deliver('a2')
    const { stdout } = await verify()
    expect(stdout).toMatch(
      /\nbilling: NOT verified: 3 events .*: 1 handled, 2 missing\n.*\n {2}npx @inorder\/cli repair --consumer /,
    )
    const repaired = await obey(stdout, /npx @inorder\/cli (repair .*)/)
    expect(await billing.effects()).toEqual(['a2', 'b1'])
    expect(repaired).toMatch(/`npx @inorder\/cli repair --give-up late .*`\.\n$/)
    const onlyLate = (await verify()).stdout
    expect(onlyLate).not.toContain('  npx @inorder/cli repair')
    await obey(onlyLate, /`npx @inorder\/cli (repair .*)`/)
    expect(await verify()).toMatchObject({
      code: 0,
      stdout: expect.stringMatching(
        /billing: nothing is missing, but 1 event took effect late: .*: 3 handled, 1 requeued late\n$/,
      ) as string,
    })
  })

  it('reads past pages and gaps in the ids, and gives many ids to a pipe', async () => {
    const { shop, send, deliver, verify } = await bothEnds()
    await send('a1')
    await shop.pool.query(`select setval('outbox.events_id_seq', 9007199254740993)`)
    await shop.insert(4500, published)
    await send('a2')
    await deliver('a2 a1')
    const { stdout } = await verify()
    expect(stdout).toContain('2 handled, 4500 missing, 1 out of order\n')
    expect([stdout, (await verify('--limit', '100')).stdout].map((text) => text.match(/^missing /gm)?.length)).toEqual([
      10, 100,
    ])
    const ids = Array.from({ length: 4500 }, (_, index) => `${9007199254740994n + BigInt(index)}\n`)
    await shop.cli('migrate', 'up', '--schema', 'inbox_mail', '--yes')
    expect((await verify('--missing-ids', '--consumer', 'mail')).stdout).toBe(ids.join(''))
  })

  it('prints the oldest 100,000 ids of a larger loss, and says so', async () => {
    const { shop, verify } = await bothEnds()
    await shop.insert(100_005, published)
    const { stdout, stderr } = await verify('--missing-ids', '--topic', 'orders')
    expect(stdout).toBe(Array.from({ length: 100_000 }, (_, index) => `${index + 1}\n`).join(''))
    expect(stderr).toContain('billing lacks 100005 events')
  })

  it('opens one connection to each database, however many pages it reads', async () => {
    const { shop, billing, replica } = await bothEnds()
    await shop.insert(2500, published)
    await replica.stop()
    const [outbox, inbox] = [fromPg(shop.pool), fromPg(billing.pool)]
    const connects = [vi.spyOn(outbox, 'connect'), vi.spyOn(inbox, 'connect')]
    const { events } = await verifyConsumer(
      { client: outbox },
      { client: inbox, schema: replica.schema },
      { topics: ['orders'] },
    )
    expect([events, ...connects.map(({ mock }) => mock.calls.length)]).toEqual([2500, 1, 1])
  })

  it('answers for the others if a consumer is down or mistyped, with the documented grants', async () => {
    const { shop, billing, send, deliver } = await bothEnds()
    await send('a1')
    await deliver('a1')
    const role = `oncall_${randomUUID().slice(0, 8)}`
    await billing.pool.query(
      `create role ${role}; grant usage on schema inbox_billing to ${role}; grant select on all tables in schema inbox_billing to ${role}`,
    )
    const consumers = [
      `mail=postgres://jane@127.0.0.1:${await freePort()}/mail`,
      `biling=${billing.url}`,
      `billing=${billing.url}?options=-c%20role%3D${role}`,
    ]
    expect(await shop.cli('verify', ...consumers.flatMap((each) => ['--consumer', each]))).toEqual({
      code: 3,
      stdout: expect.stringContaining('billing: verified: 1 event') as string,
      stderr: expect.stringMatching(
        /mail was not verified: .*biling was not verified: .*no inbox "inbox_biling"/s,
      ) as string,
    })
  })
})

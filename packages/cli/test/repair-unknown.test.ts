import { describe, expect, it } from 'vitest'
import { effect } from '../../core/test/support/consumer-fixture.ts'
import { bothEnds, type Ends } from './both-ends.ts'
import { type Ended, objects } from './terminal.ts'

const repair = ({ shop, billing }: Ends, ...flags: readonly string[]): Promise<Ended> =>
  shop.cli('repair', '--consumer', `billing=${billing.url}`, ...flags)

describe('on a queue that has lost an event for which the consumer has no handler', () => {
  /** The queue has lost `a2`, which is of the type `paid`, and also `a3` and `b1`. */
  async function afterLoss(): Promise<Ends> {
    const ends = await bothEnds()
    await ends.send('a1')
    await ends.send('a2', { type: `'paid'` })
    await ends.send('a3 b1')
    await ends.deliver('a1')
    return ends
  }

  async function effectsWithHandler({ billing, replica }: Ends): Promise<string> {
    await replica.drain()
    await replica.stop()
    await (await billing.started({ handlers: { placed: effect, paid: effect } })).drain()
    return (await billing.effects()).sort((a, b) => a.charCodeAt(0) - b.charCodeAt(0)).join(' ')
  }

  it('repair leaves out the later events of that key, says so, and exits with 1', async () => {
    const ends = await afterLoss()
    const preview = await repair(ends, '--dry-run', '--json')
    expect([preview.code, ...objects(preview)]).toMatchObject([1, { notCopied: { unknown: 1, behindUnknown: 1 } }])
    const { code, stdout, stderr } = await repair(ends, '--yes')
    expect([code, stdout + stderr]).toEqual([1, expect.stringMatching(/behind an unknown event .* --type/)])
    expect(await effectsWithHandler(ends)).toBe('a1 b1')
  })

  it.each([
    ['--type placed', 'a1 a3 b1'],
    ['--published-from 2020-01-01', 'a1 a2 a3 b1'],
    ['--give-up unknown', 'a1 a3 b1'],
  ])('%s decides about that event, so that its key continues', async (flags, effects) => {
    const ends = await afterLoss()
    expect((await repair(ends, '--yes')).code).toBe(1)
    const decided = await repair(ends, ...flags.split(' '), '--yes', '--json')
    expect([decided.code, ...objects(decided)]).toMatchObject([0, { notCopied: { behindUnknown: 0 } }])
    // A repair that gives events up copies none.
    if (flags.startsWith('--give-up')) expect((await repair(ends, '--yes')).code).toBe(0)
    expect(await effectsWithHandler(ends)).toBe(effects)
  })

  it('the advice of verify leads to that decision', async () => {
    const ends = await afterLoss()
    await repair(ends, '--yes')
    await ends.replica.drain()
    const [, pause = ''] = /^ +npx @inorder\/cli (pause .*)/m.exec((await ends.verify()).stdout) ?? []
    expect(pause).toContain('--topic orders')
    await ends.replica.operator({ actor: 'jane' }).pause({ topic: 'orders' }, { reason: 'repair' })
    await expect
      .poll(async () => (await ends.verify()).stdout)
      .toMatch(/Only you know .*--published-from.*--give-up unknown/s)
  })
})

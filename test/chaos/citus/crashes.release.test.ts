import { available, citusAvailable } from '@inorder/harness'
import { describe, expect, test } from 'vitest'
import { patience, play } from '../play.ts'

const some = expect.toSatisfy((count: number) => count > 0) as unknown

describe.skipIf(!citusAvailable() || !available('redis', { own: true }))('on Citus', { timeout: patience }, () => {
  test('each change has one event and one effect, in order, while nodes crash and a shard moves', async () => {
    expect(await play(0, 'citus')).toMatchObject({ broken: [], crashes: 11, leftPrepared: some })
  })

  test('crashes lose events and double effects without the migration step', async () => {
    expect(await play(1, 'citus', '--without', 'step')).toMatchObject({
      findings: { 'changes without event': some, 'doubled effects': some },
    })
  })

  test('commits are atomic without the check of the previous effect, but handlers read stale effects', async () => {
    expect(await play(1, 'citus', '--without', 'check')).toMatchObject({
      findings: { 'changes without event': 0, 'doubled effects': 0, 'stale reads': some },
    })
  })
})

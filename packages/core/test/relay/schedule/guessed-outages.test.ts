import { describe, expect, it } from 'vitest'
import type { Failure, OutboxEvent } from '../../../src/index.ts'
import { gate } from '../../support/gate.ts'
import { insertEvents, outboxFixture } from '../../support/outbox-fixture.ts'

const cause = new Error('down')
const unswept = { sweepIntervalMs: 3_600_000 }

describe('while the whole broker seems down', () => {
  const failures: Record<string, Failure> = {
    'names its destination': { kind: 'unavailable', destination: 'imports', cause },
    'names no destination': { kind: 'unavailable', cause },
  }

  it.each(Object.keys(failures))('one pass reaches a healthy event behind a failure that %s', async (how) => {
    let calls = 0
    await using fixture = await outboxFixture(({ topic }) => {
      if (calls++ === 0) return { kind: 'unavailable', cause }
      return topic === 'imports' ? failures[how] : undefined
    })
    await insertEvents(fixture.pool, 1000, {
      topic: `case n when 900 then 'orders' else 'imports' end`,
      key: 'n::text',
    })
    const pollLimit = 20
    await using relay = await fixture.limited({ queue: 40, patienceMs: 10 }, { pollLimit })
    const cutPolls = (): number => fixture.signals.filter((each) => each.kind === 'found' && each.truncated).length
    // A relay that reads one event with each poll needs 900 of them.
    await fixture.when(() => fixture.delivered.length > 0 || cutPolls() > (4 * 1000) / pollLimit)
    await relay.stop()
    expect(fixture.delivered).toEqual(['900'])
  })

  it('a healthy destination gets its probe without waiting for the probes of 99 others', async () => {
    const ended = gate()
    let isDown = true
    await using fixture = await outboxFixture(async ({ topic }) => {
      if (isDown) return { kind: 'unavailable', cause }
      return topic === 'orders' ? undefined : ended.opened.then(() => undefined)
    })
    await insertEvents(fixture.pool, 100, {
      topic: `case n when 50 then 'orders' else 'tenant-' || n end`,
      key: 'n::text',
    })
    await using relay = fixture.relay({ ...unswept, pollMaxMs: 50, breakerMaxMs: 600_000, publishTimeoutMs: 600_000 })
    await relay.start()
    await fixture.when(() => relay.health().unavailable.length > 0)
    isDown = false
    await fixture.when(() => fixture.delivered.length > 0 || fixture.signals.length > 200)
    const delivered = [...fixture.delivered]
    ended.open()
    expect(delivered).toEqual(['50'])
  })
})

describe('an event that is routed by a part that is not loaded yet', () => {
  const large = {
    payload: { payload: `europe${' '.repeat(5000)}` },
    headers: { payload: '', headers: { region: 'europe', note: 'x'.repeat(17_000) } },
  }

  it.each(['payload', 'headers'] as const)('does not wait for the default destination: %s', async (part) => {
    const destination = ({ headers, payload }: OutboxEvent): string =>
      headers['region'] ??
      (Buffer.from(payload ?? [])
        .toString()
        .startsWith('europe')
        ? 'europe'
        : 'default')
    let probes = 0
    await using fixture = await outboxFixture(
      (event) => {
        if (destination(event) === 'europe') return undefined
        probes += 1
        return { kind: 'unavailable', destination: 'default', cause }
      },
      { publisher: { destination } },
    )
    await insertEvents(fixture.pool, 300, { key: 'n::text' })
    await using relay = fixture.relay({ ...unswept, breakerMinMs: 100, breakerMaxMs: 100 })
    await relay.start()
    await fixture.when(() => relay.health().waitingKeys.destination >= 299 && relay.health().unavailable.length > 0)
    await fixture.enqueue({ key: 'large', ...large[part] })
    const before = probes
    await fixture.when(() => fixture.delivered.length > 0 || probes > before + 50)
    expect(fixture.events.map(({ key }) => key)).toEqual(['large'])
  })

  it('does not wait for a probe of each large event before it, while the whole broker seems down', async () => {
    const destination = ({ payload }: OutboxEvent): string =>
      Buffer.from(payload ?? [])
        .toString()
        .trim() || 'default'
    let probes = 0
    await using fixture = await outboxFixture(
      (event) => (probes++ > 0 && destination(event) === 'europe' ? undefined : { kind: 'unavailable', cause }),
      { publisher: { destination } },
    )
    await fixture.enqueue({ key: 'small', payload: 'asia' })
    await using relay = fixture.relay({ ...unswept, breakerMinMs: 100, breakerMaxMs: 100 })
    await relay.start()
    await fixture.when(() => relay.health().unavailable.length > 0)
    const payload = `convert_to(rpad(case n when 200 then 'europe' else 'asia' end, 5000), 'UTF8')`
    await insertEvents(fixture.pool, 200, { key: 'n::text', payload })
    await fixture.when(() => fixture.delivered.length > 0 || probes > 50)
    expect(fixture.events.map(({ key }) => key)).toEqual(['200'])
  })
})

import type { SqlConnector } from '@inorder/core'
import { notify } from '@inorder/core/adapter'
import { warnOnce } from '@inorder/core/internal/kit'
import { type Backlog, readBacklog } from '@inorder/core/watch'

/** An outbox whose backlog is to be read. */
export interface SampledOutbox {
  readonly name: string
  readonly client: SqlConnector
  readonly schema: string
  /** Its relays in this process, if only the process with the oldest relay reads. */
  readonly relays?: readonly string[]
}

export interface SamplerParts {
  readonly outboxes: () => readonly SampledOutbox[]
  /** Whether a relay of this process runs for the outbox. */
  readonly isActive: (outbox: string) => boolean
  readonly sampleMs: number
  /** Called with the first error of several in a row. */
  readonly onError: (error: unknown, outbox: string) => void
}

/**
 * Reads the backlog of its outboxes in rounds, one outbox at a time. A round begins every `sampleMs`. Another process's
 * turn, and an error, leave no sample.
 */
export interface Sampler {
  /** The next round reads this outbox, also if it is idle by then. Rounds end when there is no outbox. */
  wake(outbox: string): void
  /** The latest sample of each outbox, unless it is too old. */
  samples(): ReadonlyMap<string, Backlog>
  /** Resolves when no reading is running. */
  stop(): Promise<void>
}

interface Reading {
  readonly backlog: Backlog | undefined
  readonly hasFailed: boolean
  readonly round: number
  readonly shownUntil: number
}

/** For how many of its intervals a sample is exported: longer than a reading may take, short enough not to mislead. */
const shownFor = 2.5

/** The backlog of an idle outbox changes only when an operator discards events, or a writer schedules some. */
const roundsWhenIdle = 6

/** A statement that takes longer times out: they take milliseconds, unless vacuum is held back. */
const statementTimeoutMs = 2000

export function createSampler({ outboxes, isActive, sampleMs, onError }: SamplerParts): Sampler {
  const readings = new Map<string, Reading>()
  const changed = new Set<string>()
  let timer: NodeJS.Timeout | undefined
  let running: Promise<void> | undefined
  let round = 0
  let beganAt = -Infinity
  let roundMs = 0
  let stopped = false
  const warnOfOnError = warnOnce('onSampleError')

  const hasFailed = ({ name }: SampledOutbox): boolean => readings.get(name)?.hasFailed === true
  const lastRound = ({ name }: SampledOutbox): number => readings.get(name)?.round ?? -roundsWhenIdle
  const isDue = (outbox: SampledOutbox): boolean =>
    isActive(outbox.name) || changed.has(outbox.name) || round >= lastRound(outbox) + roundsWhenIdle

  async function read(outbox: SampledOutbox): Promise<void> {
    const { name, client, schema, relays } = outbox
    changed.delete(name)
    try {
      const backlog = await readBacklog({ client, schema, statementTimeoutMs, ...(relays && { relays }) })
      const intervalMs = relays === undefined ? roundsWhenIdle * Math.max(sampleMs, roundMs) : sampleMs
      readings.set(name, { backlog, hasFailed: false, round, shownUntil: performance.now() + shownFor * intervalMs })
    } catch (error) {
      if (!hasFailed(outbox)) notify(() => onError(error, name), warnOfOnError)
      readings.set(name, { backlog: undefined, hasFailed: true, round, shownUntil: 0 })
    }
  }

  async function readRound(): Promise<void> {
    const listed = outboxes()
    const names = new Set(listed.map(({ name }) => name))
    for (const name of readings.keys()) if (!names.has(name)) readings.delete(name)
    if (listed.length === 0) return
    round += 1
    beganAt = performance.now()
    // Each locked outbox takes a whole timeout. So those that failed come last, and take turns in the time that is left.
    const failed = listed.filter(hasFailed).sort((a, b) => lastRound(a) - lastRound(b))
    for (const outbox of listed.filter((each) => isDue(each) && !hasFailed(each))) if (!stopped) await read(outbox)
    for (const [place, outbox] of failed.entries())
      if (!stopped && (place === 0 || performance.now() < beganAt + sampleMs)) await read(outbox)
    roundMs = performance.now() - beganAt
  }

  function plan(): void {
    if (stopped || timer !== undefined || running !== undefined) return
    timer = setTimeout(
      () => {
        timer = undefined
        running = readRound().finally(() => {
          running = undefined
          if (readings.size > 0) plan()
        })
      },
      Math.max(0, beganAt + sampleMs - performance.now()),
    )
    // Must not keep the process alive.
    timer.unref()
  }

  return {
    wake(outbox) {
      changed.add(outbox)
      plan()
    },
    samples() {
      const samples = new Map<string, Backlog>()
      for (const { name } of outboxes()) {
        const { backlog, shownUntil = 0 } = readings.get(name) ?? {}
        // An outbox whose relay cannot start wakes nothing.
        if (!readings.has(name)) plan()
        if (backlog !== undefined && performance.now() < shownUntil) samples.set(name, backlog)
      }
      return samples
    },
    async stop() {
      stopped = true
      clearTimeout(timer)
      await running
      readings.clear()
    },
  }
}

import type { Evidence } from '../evidence.ts'
import type { FixtureOptions } from '../fixture-options.ts'
import type { Fixture } from '../fixture.ts'
import { countEach, type Verdict } from '../judge.ts'
import { keepEvidence } from '../keep-evidence.ts'
import type { Preset } from '../preset.ts'
import { type Program, runProgram } from '../program.ts'
import { printRows, zero } from '../report.ts'
import { runPreset } from '../run-preset.ts'

// This file runs the campaigns `slow` and `flapping`, whose cases compare Inorder with plain code that has the same trouble.

/** This is about 14 events a second. With commits of 6 s, the plain loop can deliver 100 events in 6 s, which is 17 a second. */
const load = { writers: 1, hands: 2, pauseMs: 700, bulkPauseMs: 0, steadyWriters: true } as const
/** The plain loop knows no scheduled events and no failures, so the relays get none either. */
const likePlainLoop = { delayed: 0, rejected: 0, unavailable: 0 } as const
const defaultRelays = { defaultRelays: true, leaseMs: 10_000, publishTimeoutMs: 5000 } as const
export const standstillMs = 60_000
/** A case with a relay mostly waits, so this many of them can share two cores. */
const sideBySide = 4

export interface Comparison {
  readonly name: string
  readonly about: string
  readonly fixture: Partial<FixtureOptions>
  /** How long the trouble lasts. */
  readonly ms: number
  readonly seed: number
}

/** Runs one case with its own servers, and cleans up. `observe` causes the trouble, and ends it. */
export async function runComparison<Observed>(
  { name, about, fixture, ms, seed }: Comparison,
  observe: (fixture: Fixture) => Promise<Observed>,
  { say, signal }: Program,
): Promise<{ evidence: Evidence; observed: Observed }> {
  let observed: Observed | undefined
  const preset: Preset = {
    name,
    about,
    fixture: { ...load, ...likePlainLoop, ...defaultRelays, ...fixture },
    async injectFaults(opened) {
      observed = await observe(opened)
    },
  }
  const run = { ms, events: undefined, inFlight: [], fixture: {}, standstillMs, seed, say, signal }
  const evidence = await runPreset(preset, run)
  if (observed === undefined) throw new Error(`${name} ended before its trouble did.`)
  return { evidence, observed }
}

export async function keepIfBroken(
  { evidence, progress }: { readonly evidence: Evidence; readonly progress: object },
  verdict: Verdict,
  say: Program['say'],
): Promise<void> {
  if (verdict.ok) return
  say(`all evidence is in ${await keepEvidence({ ...evidence, answers: evidence.answers.all(), progress }, verdict)}`)
}

/** Plays the cases of a campaign, prints their results, and ends the process. */
export function playCases<Plan, Case extends Verdict>(
  { campaign, seed, json }: { readonly campaign: string; readonly seed: number; readonly json: boolean },
  plans: readonly Plan[],
  play: (plan: Plan, program: Program) => Promise<Case>,
  print: (cases: readonly Case[]) => void,
  playsAlone: (plan: Plan) => boolean = () => false,
): Promise<never> {
  return runProgram(async (program) => {
    const began = performance.now()
    const { alone = [], together = [] } = Object.groupBy(plans, (plan) => (playsAlone(plan) ? 'alone' : 'together'))
    const playOne = (plan: Plan): Promise<Case> => play(plan, program)
    const cases = [...(await playAll(together, sideBySide, playOne)), ...(await playAll(alone, 1, playOne))]
    const total = (name: 'events' | 'lost' | 'outOfOrder'): number => cases.reduce((sum, each) => sum + each[name], 0)
    const broken = cases.flatMap((each) => each.broken.map((text) => `${each.campaign}: ${text}`))
    const verdict = {
      campaign,
      seed,
      seconds: Math.round((performance.now() - began) / 1000),
      ok: broken.length === 0,
      events: total('events'),
      lost: total('lost'),
      outOfOrder: total('outOfOrder'),
      faults: countEach(cases.flatMap(({ faults }) => Object.keys(faults))),
      cases,
      broken,
    }
    print(cases)
    printRows(
      [
        ['campaign', `${campaign}, seed ${seed}, ${verdict.seconds} s`],
        ['written', `${verdict.events} events`],
        ['lost', zero(verdict.lost)],
        ['out of order', zero(verdict.outOfOrder)],
      ],
      broken,
    )
    if (json) console.log(JSON.stringify(verdict))
    return verdict.ok
  })
}

async function playAll<Plan, Case>(
  plans: readonly Plan[],
  atOnce: number,
  play: (plan: Plan) => Promise<Case>,
): Promise<Case[]> {
  const cases: Case[] = []
  for (let first = 0; first < plans.length; first += atOnce) {
    const playing = plans.slice(first, first + atOnce).map(play)
    // If one case throws, the other cases must still remove their servers before the process ends.
    await Promise.allSettled(playing)
    cases.push(...(await Promise.all(playing)))
  }
  return cases
}

export function printTable(head: readonly string[], rows: readonly (readonly (string | number)[])[]): void {
  const widths = head.map((title, column) => Math.max(title.length, ...rows.map((row) => String(row[column]).length)))
  for (const row of [head, ...rows])
    console.log(row.map((cell, column) => String(cell).padStart(widths[column] ?? 0)).join('  '))
  console.log()
}

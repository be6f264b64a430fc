import { judgeLedger } from '../effects/judge.ts'
import { countEach } from '../judge.ts'
import { keepEvidence } from '../keep-evidence.ts'
import type { Program } from '../program.ts'
import { listed, printRows, zero } from '../report.ts'
import { runSickness, type SicknessPlan } from './campaign.ts'
import { sicknesses } from './faults.ts'

interface Options extends Pick<SicknessPlan, 'short' | 'pooled' | 'released' | 'seed'> {
  readonly sick?: true | string
  readonly timeout: number
  readonly json: boolean
}

/** Plays `npm run campaign -- effects BROKER --sick`, and returns whether every promise was kept. */
export async function playSickness(
  broker: SicknessPlan['broker'],
  options: Options,
  program: Program,
): Promise<boolean> {
  const { sick, seed, pooled, released, timeout } = options
  const faults = sicknesses.filter(({ name }) => typeof sick !== 'string' || name.includes(sick))
  if (faults.length === 0)
    throw new Error(
      `No fault has "${String(sick)}" in its name. The faults are: ${sicknesses.map(({ name }) => name).join(', ')}.`,
    )
  const campaign = `sick-${broker}${pooled ? '-pooled' : ''}${released ? '-released' : ''}`
  program.say(`${campaign}: one of three processes is sick. Seed ${seed}`)
  const run = await runSickness({ ...options, broker, faults, standstillMs: 1000 * timeout }, program)
  const judged = judgeLedger(run)
  const broken = [...judged.broken, ...run.unexpected]
  const { longestWaitSeconds } = run
  const played = countEach(faults.map(({ name }) => name))
  const verdict = { campaign, seed, ok: broken.length === 0, faults: played, longestWaitSeconds, ...judged, broken }
  printRows(
    [
      ['campaign', `${campaign}, seed ${seed}`],
      ['committed', `${judged.events} events`],
      ['longest wait in seconds', listed(longestWaitSeconds)],
      ['lost', zero(judged.lost)],
      ['doubled', zero(judged.doubled)],
      ['out of order', zero(judged.outOfOrder)],
    ],
    broken,
  )
  if (!verdict.ok) program.say(`all evidence is in ${await keepEvidence(run, verdict)}`)
  if (options.json) console.log(JSON.stringify(verdict))
  return verdict.ok
}

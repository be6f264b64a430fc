import { brokerPlans } from '@inorder/harness-brokers'
import { Command, InvalidArgumentError, Option } from 'commander'
import type { FixtureOptions } from './fixture-options.ts'

export interface ChaosOptions {
  readonly name: string
  readonly minutes: number | undefined
  readonly events: number | undefined
  /** How many relays are killed, and how many acknowledgements get lost, with events in flight. */
  readonly kill: number
  readonly lostAcks: number
  readonly timeout: number
  readonly seed: number
  readonly json: boolean
  /** The fixture options from the command line. */
  readonly fixture: Partial<FixtureOptions>
}

type Given = Omit<ChaosOptions, 'name' | 'kill' | 'fixture'> & { readonly kill: number | true } & Partial<
    Pick<
      FixtureOptions,
      'relays' | 'writers' | 'keys' | 'bulkPauseMs' | 'rejected' | 'unavailable' | 'leaseMs' | 'backoffMs'
    >
  > & { readonly publisher?: FixtureOptions['broker'] }

/** The others have no queues until a receiver creates them. */
const withDestinations = Object.keys(brokerPlans).filter((name) => !name.startsWith('rabbitmq-'))

/** Reads the command line. Prints errors in it and ends the process with 2. */
export function readChaosOptions(args: readonly string[], list: string): ChaosOptions {
  const command = new Command('npm run campaign --')
    .description('Runs relays and writers as processes, injects faults, and compares written with delivered events.')
    .argument('[preset]', 'faults to inject; `quick` takes a few seconds')
    .option('--minutes <n>', 'how long to inject faults; may be a fraction (default: 1)', above0)
    .option('--events <n>', 'stop after this number of written events', whole(1))
    .option('--kill [n]', 'relays to kill with events in flight, and to replace', whole(0), 0)
    .option('--lost-acks <n>', 'acknowledgements to lose between broker and relay', whole(0), 0)
    .option('--timeout <s>', 'seconds without any progress until pending events count as lost', whole(1), 60)
    .option(
      '--seed <n>',
      'repeat the events and faults of another run, as far as processes allow',
      whole(0),
      randomSeed(),
    )
    .option('--json', 'print one JSON object as the last line', false)
    .optionsGroup('Override the preset:')
    .addOption(new Option('--publisher <broker>', 'the broker').choices(['memory', ...withDestinations]))
    .option('--relays <n>', 'relay processes', whole(1))
    .option('--writers <n>', 'writer processes', whole(1))
    .option('--keys <n>', 'keys of each topic', whole(1))
    .option('--bulk-pause-ms <ms>', 'average wait of a writer between bulk transactions; 0 writes none', whole(0))
    .option('--rejected <share>', 'share of attempts that are answered rejected', share)
    .option('--unavailable <share>', 'share of attempts that are answered unavailable', share)
    .option('--lease-ms <ms>', 'lease of a relay', whole(300))
    .option('--backoff-ms <ms>', 'first wait after a rejection', whole(0))
    .addHelpText(
      'after',
      `\nPresets:\n${list}\n\nFrom commit to effect: npm run campaign -- effects --help\nA backfill: npm run campaign -- backfill --help\nConsumers, topics and producers that join: npm run campaign -- joins --help\nA slow database: npm run campaign -- slow --help`,
    )
    .exitOverride((error) => process.exit(error.exitCode === 0 ? 0 : 2))
    .parse(args, { from: 'user' })
  const { minutes, events, kill, lostAcks, timeout, seed, json, publisher, ...fixture } = command.opts<Given>()
  return {
    name: command.args[0] ?? '',
    ...{ minutes, events, lostAcks, timeout, seed, json },
    kill: kill === true ? 1 : kill,
    fixture: publisher === undefined ? fixture : { ...fixture, broker: publisher },
  }
}

export function randomSeed(): number {
  return Math.floor(Math.random() * 1e9)
}

function above0(text: string): number {
  const value = Number(text)
  if (!(value > 0 && value <= 24 * 60)) throw new InvalidArgumentError('It must be above 0 and at most a day.')
  return value
}

export function whole(min: number): (text: string) => number {
  return (text) => {
    const value = Number(text)
    if (text === '' || !Number.isInteger(value) || value < min)
      throw new InvalidArgumentError(`It must be a whole number from ${min}.`)
    return value
  }
}

function share(text: string): number {
  const value = Number(text)
  if (text === '' || !(value >= 0 && value < 1)) throw new InvalidArgumentError('It must be a share from 0 to below 1.')
  return value
}

import { Argument, Command } from 'commander'
import { randomSeed, whole } from './chaos-options.ts'

export const fourBrokers = ['redis', 'rabbitmq-quorum', 'kafka', 'sqs'] as const

export interface BrokerOptions {
  readonly broker: (typeof fourBrokers)[number]
  readonly timeout: number
  readonly seed: number
  readonly json: boolean
}

/** Reads the command line of a campaign that compares tables on one broker. Prints errors in it and ends the process with 2. */
export function readBrokerOptions(campaign: string, about: string, args: readonly string[]): BrokerOptions {
  const command = new Command(`npm run campaign -- ${campaign}`)
    .description(about)
    .addArgument(new Argument('<broker>', 'the broker').choices(fourBrokers))
    .option('--timeout <s>', 'seconds without any progress until a row that differs counts as wrong', whole(1), 120)
    .option('--seed <n>', 'repeat the events and kills of another run, as far as possible', whole(0), randomSeed())
    .option('--json', 'print one JSON object as the last line', false)
    .exitOverride((error) => process.exit(error.exitCode === 0 ? 0 : 2))
    .parse(args, { from: 'user' })
  return { ...command.opts<Omit<BrokerOptions, 'broker'>>(), broker: command.args[0] as BrokerOptions['broker'] }
}

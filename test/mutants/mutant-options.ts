import { Command, InvalidArgumentError } from 'commander'

export interface MutantOptions {
  readonly only: readonly string[]
  readonly all: boolean
  readonly dryRun: boolean
  readonly workers: number
  readonly json: boolean
}

/** Reads the command line. Prints errors in it and ends the process with 2. */
export function readMutantOptions(args: readonly string[], names: readonly string[]): MutantOptions {
  const known = (name: string, before: readonly string[]): readonly string[] => {
    if (!names.includes(name)) throw new InvalidArgumentError('There is no such mutant.')
    return [...before, name]
  }
  return new Command('npm run nightly -- mutants')
    .description('Makes one line of the engine wrong at a time, in a copy, and shows which test fails.')
    .option('--only <name>', 'this mutant; may be given several times', known, [])
    .option('--all', 'also those whose source and test have not changed since the latest release', false)
    .option('--dry-run', 'only check that every mutant still applies, and list those that would run', false)
    .option('--workers <n>', 'mutants at a time', whole, 4)
    .option('--json', 'one JSON object as the last line', false)
    .addHelpText('after', `\nMutants:\n${names.map((name) => `  ${name}`).join('\n')}`)
    .exitOverride((error) => process.exit(error.exitCode === 0 ? 0 : 2))
    .parse(args, { from: 'user' })
    .opts<MutantOptions>()
}

function whole(text: string): number {
  const value = Number(text)
  if (!Number.isInteger(value) || value < 1) throw new InvalidArgumentError('It must be a whole number from 1.')
  return value
}

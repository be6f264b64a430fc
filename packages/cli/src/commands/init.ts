import { writeFile } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { type Command, Option } from 'commander'
import type { LocalRunner, Own } from '../command.ts'
import { configIn } from '../config.ts'
import { type BrokerName, brokerNames, configFor, packagesFor } from '../config-template.ts'
import { CliError, exitCodes, type Io } from '../io.ts'
import { kafkaClientFor } from '../kafka-client.ts'
import type { LocalContext } from '../local-context.ts'

export function addInitCommand(program: Command, runner: LocalRunner): void {
  runner(
    program
      .command('init')
      .description('write an inorder.config.ts for your broker, unless the file already exists')
      .addOption(
        new Option('--broker <name>', 'the broker to publish to; without this flag, the command asks you').choices(
          brokerNames,
        ),
      ),
    init,
  )
}

async function init({ io, output, options }: LocalContext, _: readonly string[], own: Own): Promise<number> {
  const { broker: given } = own as { broker?: BrokerName }
  const file = join(io.cwd, 'inorder.config.ts')
  const existing = configIn(io.cwd)
  if (existing !== undefined && !options.dryRun)
    throw new CliError(`${basename(existing)} exists already and was not changed.`, exitCodes.finding)
  const broker = given ?? (await askForBroker(io))
  const kafkaClient = kafkaClientFor(file)
  const text = configFor(broker, kafkaClient)
  if (options.dryRun) {
    if (output.json) output.object({ file, broker, text })
    else io.stdout.write(text)
    return exitCodes.fine
  }
  await write(file, text)
  const packages = packagesFor(broker, kafkaClient)
  const next = ['npx @inorder/cli migrate up', 'npx @inorder/cli relay run', 'npx @inorder/cli status']
  output.object({ file, broker, packages, next })
  output.line(`Wrote ${basename(file)} for ${broker}. It needs ${packages.join(', ')}.`)
  output.line('Install them as README.md#install in the Inorder repository describes. Next:')
  for (const command of next) output.line(`  ${command}`)
  return exitCodes.fine
}

/** Another process may create the file before the question is answered. */
async function write(file: string, text: string): Promise<void> {
  try {
    await writeFile(file, text, { flag: 'wx' })
  } catch (error) {
    if ((error as { code?: string }).code !== 'EEXIST') throw error
    throw new CliError(`${basename(file)} exists already and was not changed.`, exitCodes.finding)
  }
}

async function askForBroker({ interactive, signal }: Io): Promise<BrokerName> {
  if (!interactive)
    throw new CliError(`Cannot ask without a terminal: pass --broker ${brokerNames.join('|')}`, exitCodes.usage)
  const { isCancel, select } = await import('@clack/prompts')
  const answer = await select({
    message: 'Which broker?',
    options: brokerNames.map((value) => ({ value, label: value })),
    output: process.stderr,
    signal,
  })
  if (isCancel(answer)) throw new CliError('Nothing was written.', exitCodes.interrupted)
  return answer
}

import type { Ordering } from '@inorder/core'
import { Argument, type Command, Option } from 'commander'
import { agree } from '../change.ts'
import type { Context, Runner } from '../command.ts'
import { exitCodes } from '../io.ts'
import { parseCount } from '../times.ts'

interface Own {
  readonly force?: true
  readonly waitMs?: number
}

export function addOrderingCommands(program: Command, runner: Runner): void {
  const ordering = program
    .command('ordering')
    .description('show or set the ordering mode, which decides which events stay in order')
  runner(ordering.command('show').description('show the ordering mode, which decides which events stay in order'), show)
  const set = ordering
    .command('set')
    .description('set the ordering mode for events that are enqueued from now on')
    .addArgument(
      new Argument(
        '<mode>',
        '`key` orders the events that share a topic and key, `total` orders all events, and `none` keeps no order',
      ).choices(['key', 'total', 'none']),
    )
    .option('--force', 'change the mode even while events are pending; new events can then overtake the pending events')
    .addOption(
      new Option('--wait-ms <ms>', 'how long to wait for the lock on the events table; default: 10000').argParser(
        parseCount,
      ),
    )
  runner(set, change)
}

async function show({ operator, output }: Context): Promise<number> {
  // A dry run returns the current mode.
  const { from, drained } = await operator.setOrdering('key', { dryRun: true })
  output.object({ ordering: from, drained })
  output.line(`${from}${drained ? '; no events are pending' : ''}`)
  return exitCodes.fine
}

async function change(context: Context, [mode]: readonly string[], own: object): Promise<number> {
  const { operator, output, options, io } = context
  const { force = false, waitMs } = own as Own
  const to = mode as Ordering
  const given = { force, signal: io.signal, ...(waitMs === undefined ? {} : { waitMs }) }
  const preview = await operator.setOrdering(to, { ...given, dryRun: true })
  if (preview.changed && !preview.drained) {
    const what = 'Events are pending, and have no order with those written under the new mode.'
    output.note(force ? what : `${what} Wait until they are published, or give --force.`)
  }
  if (preview.changed && !options.dryRun) await agree(context, `Change the ordering from ${preview.from} to ${to}?`)
  const report = options.dryRun ? preview : await operator.setOrdering(to, given)
  output.object(report)
  output.line(
    report.changed
      ? `The ordering ${options.dryRun ? 'would be' : 'is'} ${to}, and was ${report.from}.`
      : `The ordering is ${to} already.`,
  )
  return exitCodes.fine
}

import type { PurgeOptions, PurgeRetention } from '@inorder/core'
import type { Vocabulary } from '@inorder/core/watch'
import { type Command, Option } from 'commander'
import { agree, events, interrupted } from '../change.ts'
import type { Context, Runner } from '../command.ts'
import { dayMs, parseDays } from '../days.ts'
import { isInbox } from '../inboxes.ts'
import { CliError, exitCodes } from '../io.ts'
import { createProgress } from '../progress.ts'
import { parseCount } from '../times.ts'

interface Own {
  readonly retainDays?: number
  readonly force?: true
  readonly maxRows?: number
  readonly batchSize?: number
}

export function addPurgeCommand(program: Command, runner: Runner): void {
  const command = program
    .command('purge')
    .description('delete the published events whose retention period is over')
    .addOption(
      new Option(
        '--retain-days <days>',
        'keep published events for this many days; default: the retention set on your relays, or 7',
      ).argParser(parseDays),
    )
    .option('--force', 'apply --retain-days even if your relays have set a longer retention, which otherwise wins')
    .addOption(
      new Option('--max-rows <count>', 'maximum number of events to delete; default: 1000000').argParser(parseCount),
    )
    .addOption(
      new Option('--batch-size <count>', 'number of events to delete in one transaction; default: 1000').argParser(
        parseCount,
      ),
    )
  runner(command, purge)
}

async function purge(context: Context, _: readonly string[], own: object): Promise<number> {
  const { operator, output, options, io } = context
  const { retainDays, force, maxRows, batchSize } = own as Own
  if (force === true && retainDays === undefined)
    throw new CliError('--force needs --retain-days, the retention to force.', exitCodes.usage)
  // The configured relay belongs to an outbox.
  const { relay } = force === true || (await isInbox(context)) ? {} : await context.config()
  const given: PurgeOptions = {
    ...(force && { force }),
    ...(maxRows !== undefined && { maxRows }),
    ...(batchSize !== undefined && { batchSize }),
    ...(relay === undefined ? {} : { relay }),
    ...(retainDays === undefined ? {} : { retainPublishedMs: retainDays * dayMs }),
    signal: io.signal,
  }
  const preview = await operator.purge({ ...given, dryRun: true })
  const terms = await context.terms()
  const more = preview.finished ? '' : ', and there may be more'
  const used = preview.retentions.map((retention) => describe(retention, preview.retentions.length, terms))
  const isOverruled = retainDays !== undefined && preview.retentions.some(({ source }) => source === 'group')
  if (isOverruled)
    output.note(
      `${terms.isInbox ? 'The consumer' : 'A relay group'} keeps events longer than --retain-days. Add --force to delete them too.`,
    )
  if (terms.isInbox && (isOverruled || preview.deleted > 0))
    output.note(
      'An inbox recognises a duplicate only while it keeps the event. If a deleted one arrives again, it takes effect again.',
    )
  if (options.dryRun || preview.deleted === 0) {
    output.object(preview)
    output.line(
      preview.deleted === 0
        ? `No ${terms.published} events are older than the retention.`
        : `purge would delete ${events(preview.deleted)}${more}.`,
    )
    for (const line of used) output.line(line)
    return exitCodes.fine
  }
  await agree(context, `${used.join(' ')} Delete ${events(preview.deleted)} permanently${more}?`)
  const progress = createProgress(io, output.json)
  const report = await operator
    .purge({
      ...given,
      onProgress(deleted) {
        progress.show(`purge: ${deleted} deleted`, { deleted }, deleted / preview.deleted)
      },
    })
    .finally(() => progress.end())
  output.object(report)
  output.line(`purge: ${events(report.deleted)} deleted. Audit: ${report.action}`)
  for (const retention of report.retentions) output.line(describe(retention, report.retentions.length, terms))
  if (report.finished) return exitCodes.fine
  if (io.signal.aborted) return interrupted(context)
  output.note('There may be more: run it again.')
  return exitCodes.fine
}

function describe(
  { topic, retainPublishedMs, source, group }: PurgeRetention,
  rules: number,
  terms: Vocabulary,
): string {
  const origins = {
    given: 'from --retain-days',
    group: `as the ${terms.isInbox ? 'consumer' : `relay group ${group ?? ''}`} asked`,
    default: group === null ? 'the default' : `the default of the relay group ${group}`,
  }
  return `Retention of ${topic ?? (rules === 1 ? 'all topics' : 'other topics')}: ${duration(retainPublishedMs)}, ${origins[source]}.`
}

function duration(ms: number | null): string {
  if (ms === null) return 'forever'
  if (ms < dayMs) return `${ms / 1000} s`
  return ms === dayMs ? '1 day' : `${Number((ms / dayMs).toFixed(2))} days`
}

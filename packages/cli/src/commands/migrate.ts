import type { Outbox, SqlClient } from '@inorder/core'
import type { MigrationStatus } from '@inorder/core/doctor'
import type { Vocabulary } from '@inorder/core/watch'
import type { Command } from 'commander'
import { agree } from '../change.ts'
import type { Context, Runner } from '../command.ts'
import { isInbox, noteInboxes } from '../inboxes.ts'
import { exitCodes } from '../io.ts'

/** Shorter than the default of core, because a person is waiting. */
const answerMs = 10_000

export function addMigrateCommands(program: Command, runner: Runner): void {
  const migrate = program.command('migrate').description('create and upgrade the tables of the outbox, or of an inbox')
  runner(migrate.command('up').description('create the tables, or run the missing steps'), up)
  runner(migrate.command('status').description('show the steps; the exit code says whether one is missing'), status)
  runner(migrate.command('sql').description('print the steps as SQL, for psql'), sql, 'needs no database')
}

type Migrating = Pick<Outbox<never, never>, 'migrate'>

/** A consumer that never starts, for the steps of its inbox. */
async function consumerOf({ client, schema }: Context): Promise<Migrating> {
  const { createConsumer } = await import('@inorder/core/consumer')
  const unused = (): Promise<void> => Promise.resolve()
  return createConsumer({
    name: schema.slice('inbox_'.length),
    client: client as SqlClient<never, object>,
    db: {},
    receiver: { receive: unused },
    handlers: {},
    otherwise: unused,
  })
}

/** By the name alone. */
async function termsOf({ schema }: Context): Promise<Vocabulary> {
  return (await import('@inorder/core/watch')).vocabularyOf({ schema })
}

/** A schema that does not exist becomes an outbox, whatever its name: only its consumer makes it an inbox. */
async function hasInbox(context: Context): Promise<boolean> {
  if (!(await isInbox(context))) return false
  const { readMigrationStatus } = await import('@inorder/core/doctor')
  const { client, schema, reading } = context
  if ((await readMigrationStatus({ client, schema, ...reading })).state !== 'missing') return true
  context.output.note(forAnInbox)
  return false
}

const forAnInbox = 'This makes an outbox. For the inbox of a consumer, call its migrate() or migrationSql().'

async function up(context: Context): Promise<number> {
  const { client, outbox, output, schema, options, reading, io } = context
  if (options.dryRun) {
    const { readMigrationStatus } = await import('@inorder/core/doctor')
    const { missing } = await readMigrationStatus({ client, schema, ...reading })
    const { command } = await termsOf(context)
    output.object({ missing })
    output.line(
      missing.length === 0
        ? 'Nothing to do.'
        : `Would run ${missing.join(', ')}. Their SQL: ${command('inorder migrate sql')}`,
    )
    return exitCodes.fine
  }
  const consumer = (await hasInbox(context)) ? await consumerOf(context) : undefined
  await agree(
    context,
    `Create or upgrade the ${consumer === undefined ? 'tables' : "consumer's inbox"} in schema "${schema}"?`,
  )
  const result = await (consumer ?? outbox).migrate({
    signal: io.signal,
    timeoutMs: options.statementTimeout ?? answerMs,
  })
  output.object(result)
  output.line(result.applied.length === 0 ? 'The schema is up to date.' : `Ran ${result.applied.join(', ')}.`)
  return exitCodes.fine
}

async function status(context: Context): Promise<number> {
  const { client, schema, output, reading } = context
  const { outbox, command, isInbox: hasItsName } = await termsOf(context)
  const { readMigrationStatus } = await import('@inorder/core/doctor')
  const found = await readMigrationStatus({ client, schema, ...reading })
  const { state, applied, missing } = found
  output.object(found)
  const steps = [...applied, ...missing].map((step) => ({ step }))
  output.rows(
    output.json ? [] : steps,
    [
      { title: 'step', of: ({ step }) => step },
      { title: 'state', of: ({ step }) => stepState(step, found) },
    ],
    '',
  )
  const texts = {
    missing: `There is no ${outbox} in schema "${schema}": ${hasItsName ? 'call migrate() of its consumer' : command('inorder migrate up')}`,
    behind: `The schema is behind this version: ${command('inorder migrate up')}`,
    current: 'The schema is up to date.',
    ahead:
      'The schema is ahead: a later version ran steps that this version does not know. This version works with it.',
  }
  output.line(texts[state])
  if (state === 'missing') await noteInboxes(context)
  return state === 'missing' || state === 'behind' ? exitCodes.finding : exitCodes.fine
}

function stepState(step: string, { missing, unknown }: MigrationStatus): string {
  if (missing.includes(step)) return 'missing'
  return unknown.includes(step) ? 'of a later version' : 'applied'
}

async function sql(context: Context): Promise<number> {
  const { outbox, output, io } = context
  const text = outbox.migrationSql()
  if ((await termsOf(context)).isInbox) output.note(forAnInbox)
  if (output.json) output.object({ sql: text })
  else io.stdout.write(`${text}\n`)
  return exitCodes.fine
}

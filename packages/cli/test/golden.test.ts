import { describe, expect, test } from 'vitest'
import { failed, databaseFixture, type DatabaseFixture } from './database.ts'
import { type GoldenParts, splitGolden } from './golden-file.ts'
import { inorder } from './terminal.ts'

// Every reading command, on one outbox with faults: on a terminal, in a pipe and as JSON. After an intended change of
// an output, `npm test -- golden -u` writes the files again, and their diff is for review.
const commands: readonly (readonly string[])[] = [
  ['status'],
  ['blocked'],
  ['relays'],
  ['events'],
  ['why', '3'],
  ['why', '4'],
  ['failed', 'groups'],
  ['audit'],
  ['ordering', 'show'],
  ['migrate', 'status'],
  ['health'],
  ['top', '--once'],
  ['tail', '--since', '2020-01-01T00:00:00Z'],
  ['doctor', '--all'],
]

/** Replaces values that depend on the time or the machine. Ages are so long that they do not change. */
const volatile: readonly (readonly [RegExp, string])[] = [
  [/\b20\d\d-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z/g, '<time>'],
  [/"(\w*AtMs|atMs|nowMs|sinceMs|leaseUntilMs|untilMs|\w*AgeMs)":\d+(\.\d+)?/g, '"$1":<ms>'],
  [/\b[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}\b/g, '<uuid>'],
  [/[\d.]+ s ago/g, '<seconds> ago'],
  // Sessions, slots and settings belong to the whole server, which other tests use at the same time.
  [/^.*\b(horizon|idle-transactions|prepared-transactions|replication-slots|durability|connections)\b.*\n/gm, ''],
  [/^(ok +|\{"id":")disk\b.*$/gm, '$1disk <sizes>'],
  [/^\d+ checks: .*$/gm, '<count> checks: <sum>'],
]

function settled(text: string): string {
  return volatile.reduce((known, [pattern, word]) => known.replaceAll(pattern, word), text)
}

/** One event of each state, a blocked key, a live relay, and a paused topic. */
async function fill({ insert, pool, cli }: DatabaseFixture): Promise<void> {
  const ago = (hours: number): string => `now() - interval '${hours} hours'`
  const written = (hours: number): Record<string, string> => ({ created_at: ago(hours), ready_at: ago(hours) })
  const gone = (hours: number): Record<string, string> => ({ ...written(hours), ...failed, failed_at: ago(hours - 1) })
  const later = `now() + interval '73 hours'`
  await insert(1, { ...written(20), status: `'published'`, published_at: ago(19), key: `'done'` })
  await insert(1, { ...gone(18), key: `'stopped'`, status: `'held'` })
  await insert(1, { ...written(16), key: `'stopped'` })
  await insert(1, { ...written(14), key: `'retried'`, attempts: '3', available_at: later, last_error: `'no'` })
  await insert(1, { ...gone(12), topic: `'bills'`, type: `'bill.sent'` })
  await insert(1, { ...gone(10), topic: `'bills'`, type: `'bill.sent'` })
  await insert(1, { ...written(8), status: `'scheduled'`, available_at: later, key: `'the last'` })
  await pool.query(
    `insert into outbox.relays (id, relay_group, host, pid, version, expires_at) values ('relay-1', 'default', 'host', 1, '1.0.0', now() + interval '1 hour')`,
  )
  await pool.query(`insert into outbox.group_topics values ('default', null)`)
  await cli('hold', '--topic', 'bills', '--reason', 'the printer is out of paper', '--actor', 'jane', '--yes')
}

async function outputOf(command: readonly string[]): Promise<GoldenParts> {
  const fixture = await databaseFixture()
  try {
    await fill(fixture)
    const run = async (form: string, tty: boolean, ...more: string[]): Promise<string> => {
      // A command that runs until it is stopped is interrupted when it has shown everything.
      const interruptAt = command[0] === 'tail' ? 'the last' : undefined
      const ended = await inorder([...command, ...more], {
        env: { DATABASE_URL: fixture.url },
        tty,
        ...(interruptAt === undefined ? {} : { interruptAt }),
      })
      const errors = ended.stderr === '' ? '' : `# beside it\n${ended.stderr}`
      return `# ${form}, exit code ${ended.code}\n${ended.stdout}${errors}`
    }
    const forms = [await run('on a terminal', true), await run('on a pipe', false), await run('JSON', false, '--json')]
    return splitGolden(settled(forms.join('\n')))
  } finally {
    await fixture.pool.end()
  }
}

// Scripts rely on exit codes and JSON, while texts for people may change. So each has its own file and its own test.
describe.each(commands.map((command) => [command.join(' '), command] as const))(
  'npx @inorder/cli %s',
  (name, command) => {
    const file = `golden/${name.split(' --')[0]?.replace(' ', '-')}`
    let output: Promise<GoldenParts> | undefined

    test('keeps its exit codes and its JSON', async () => {
      const { exitCodes, json } = await (output ??= outputOf(command))
      const lines = [...exitCodes, ...json.map((each) => JSON.stringify(each))]
      await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot(`${file}.json.txt`)
    })

    test('keeps its wording', async () => {
      const { wording } = await (output ??= outputOf(command))
      await expect(wording).toMatchFileSnapshot(`${file}.txt`)
    })
  },
)

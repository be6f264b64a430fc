import { setTimeout as delay } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { lastJson, type Program, type Random, startGuarded } from '@inorder/harness'
import { queryOf } from '../backfill/tables.ts'
import type { Advice } from './judge.ts'
import type { Member } from './member.ts'

export interface OperatorParts {
  /** The compiled command line. */
  readonly cli: URL
  /** Both lists grow during the run. */
  readonly producers: readonly Member[]
  readonly consumers: readonly Member[]
  readonly random: Random
  readonly say: (line: string) => void
}

/** Finds the command between backticks. The sentences around it may change. */
export const backfillIn = (advice: string): string | undefined =>
  /`(npx @inorder\/cli backfill [^`]+)`/.exec(advice)?.[1]
export const topicOf = (command: string): string => /--topic (\S+)/.exec(command)?.[1] ?? ''

const listOf = (members: readonly Member[]): string =>
  members.map(({ orders }) => `${orders.name}=${orders.url}`).join()

/** One backfill can be killed twice, miss two new producers, and be refused for each of `--query`, `--reset` and `--replaces`. */
const [mostKills, mostCommands] = [2, 8]

/** Leaves out the addresses and statements, which would fill the screen. */
const shortened = (command: string): string => command.replaceAll(/=postgres\S+| (?:'[^']*'|\\')+| YOUR_\w+/g, '')

/** Plays an operator who knows the addresses and the tables, but not who has joined when, and who does only what the tools print. */
export class Operator {
  /** Every backfill that `status` has advised. */
  readonly advised: Advice[] = []
  readonly counts = { backfills: 0, withQuery: 0, withReset: 0, withReplaces: 0, killed: 0 }
  readonly #parts: OperatorParts
  /** The backfills that have ended with success. */
  readonly #done = new Set<string>()

  constructor(parts: OperatorParts) {
    this.#parts = parts
  }

  /** Reads `status` every few seconds, and runs one of the backfills that it advises. */
  async watch(signal: AbortSignal): Promise<void> {
    const { random } = this.#parts
    while (!signal.aborted) {
      const commands = await this.readStatus()
      if (commands.length > 0) await this.#follow(random.pick(commands))
      await delay(random.below(4000), 0, { signal }).catch(() => undefined)
    }
  }

  /** Resolves with the backfill commands that `status` prints. */
  async readStatus(): Promise<string[]> {
    const { path } = lastJson(await this.run('npx @inorder/cli status --json')) as {
      path: { problems: { consumer: string; action: string }[] }
    }
    return path.problems.flatMap(({ consumer, action }) => {
      // The inbox holds the first events of a producer that has joined during a backfill, and the advice is to repeat it with that outbox.
      if (action.includes('run the backfill again, and add their outbox'))
        return [...this.#done].filter((done) => done.includes(`--consumer ${consumer}`))
      const command = backfillIn(action)
      if (command !== undefined) this.advised.push({ consumer, topic: topicOf(command), by: 'status' })
      return command ?? []
    })
  }

  /** Runs a command that must succeed. */
  async run(command: string): Program['end'] {
    const { end, printed } = this.#start(command)
    if ((await end).how !== 0) throw new Error(`${command} has failed:\n${printed()}`)
    return end
  }

  async #follow(advised: string): Promise<void> {
    const { producers, say } = this.#parts
    const killedBefore = this.counts.killed
    for (let [command, left] = [advised, mostCommands]; left > 0; left--) {
      const outboxes = producers.length
      const program = this.#start(`${command} --yes`)
      if (this.counts.killed < killedBefore + mostKills) this.#killAtRandom(program)
      const { how, stderr } = await program.end
      const refusal = `refused. ${/^[A-Z].*?\.(?= |$)/m.exec(stderr)?.[0] ?? ''}`
      say(`${shortened(command)}: ${how === 0 ? 'done' : how === 'SIGKILL' ? 'killed' : refusal}`)
      if (how === 0) {
        this.#noteSuccess(command)
        return
      }
      if (how === 'SIGKILL') this.counts.killed++
      // A refusal first asks for every outbox, so a command that has missed a new producer runs again with the longer list.
      else if (producers.length === outboxes) command = nextCommand(command, program.printed())
    }
    throw new Error(`${advised} was not done after ${mostCommands} commands`)
  }

  /** The command prints its addresses just before it begins to work. Until one kill has hit, each kill comes early. */
  #killAtRandom({ process: child }: Program): void {
    const { random } = this.#parts
    const isFirst = this.counts.killed === 0
    if (!isFirst && random.chance(0.6)) return
    const afterMs = random.below(isFirst ? 100 : 1500)
    child.stdout?.once('data', () => setTimeout(() => child.kill('SIGKILL'), afterMs))
  }

  #noteSuccess(command: string): void {
    this.#done.add(command)
    this.counts.backfills++
    if (command.includes('--query')) this.counts.withQuery++
    if (command.includes('--reset')) this.counts.withReset++
    if (command.includes('--replaces')) this.counts.withReplaces++
  }

  /** A shell reads the command as it was printed, and is then replaced by it, so that a kill hits the command. */
  #start(command: string): Program {
    const { cli, producers, consumers } = this.#parts
    const topic = topicOf(command)
    const line = command.replace('YOUR_QUERY', '"$QUERY"').replace('YOUR_STATEMENT', '"$RESET"')
    return startGuarded(
      ['sh', '-c', line.replace(/^npx @inorder\/cli/, () => 'exec "$0" "$1"'), process.execPath, fileURLToPath(cli)],
      {
        INORDER_OUTBOXES: listOf(producers),
        INORDER_CONSUMERS: listOf(consumers),
        QUERY: queryOf(topic),
        RESET: `truncate ${topic}`,
        NO_COLOR: '1',
        FORCE_COLOR: undefined,
      },
    )
  }
}

/** A refusal prints either a whole command with a placeholder, or flags to add. */
function nextCommand(refused: string, refusal: string): string {
  const whole = /^ +(npx @inorder\/cli backfill .+)$/m.exec(refusal)?.[1]
  const flags = refusal.match(/--replaces [\w@-]+/g)
  if (whole !== undefined) return whole
  if (flags !== null) return [refused.replaceAll(/ --replaces \S+/g, ''), ...flags].join(' ')
  throw new Error(`${refused} has printed no next step:\n${refusal}`)
}

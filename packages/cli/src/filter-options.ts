import { type Command, Option } from 'commander'
import { idFilterOf } from './ids.ts'
import { CliError, exitCodes } from './io.ts'
import { parseTime } from './times.ts'

/** The events that a command selects, as a filter of core. */
export type GivenFilter = Readonly<Record<string, unknown>>

const texts = {
  id: ['ids', '<id...>', 'row ids'],
  eventId: ['eventIds', '<uuid...>', 'event ids'],
  topic: ['topic', '<topic>', 'topic'],
  key: ['key', '<key>', 'key'],
  lane: ['lane', '<number>', 'lane, the number of a key in `inorder blocked`'],
  type: ['type', '<type>', 'event type'],
  error: ['cause', '<text>', 'text in the last error'],
  outcome: ['outcome', '<outcome>', 'outcome of the last failure: rejected, permanent, unknown'],
} as const

const dates = {
  createdAfter: 'created at or after this time (ISO 8601)',
  createdBefore: 'created before it',
  failedAfter: 'failed at or after this time',
  failedBefore: 'failed before it',
  publishedFrom: 'published at or after this time',
  publishedTo: 'published before it',
} as const

export type FilterOption = keyof typeof texts | keyof typeof dates | 'skipped'

/** Adds options that select events. */
export function addFilterOptions(command: Command, names: readonly FilterOption[]): Command {
  for (const name of names) {
    const flag = `--${name.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`
    if (name === 'skipped') command.option(flag, 'only events that an inbox skipped for lack of a handler')
    else if (name in dates) {
      const about = dates[name as keyof typeof dates]
      command.addOption(new Option(`${flag} <time>`, about).argParser(parseTime))
    } else {
      const [, value, about] = texts[name as keyof typeof texts]
      command.option(`${flag} ${value}`, about)
      // Its name in earlier versions.
      if (name === 'error') command.addOption(new Option('--cause <text>').conflicts('error').hideHelp())
    }
  }
  return command
}

/** The filter from a command's options, and from the ids given without an option. An event must match all of them. */
export function filterOf(own: Readonly<Record<string, unknown>>, named: readonly string[] = []): GivenFilter {
  const { id = [], eventId = [], ...others } = own as { id?: string[]; eventId?: string[] }
  const entries = Object.entries({ error: own.cause, ...others }).flatMap(([name, value]): [string, unknown][] => {
    if (value === undefined) return []
    if (name in texts) return [[texts[name as keyof typeof texts][0], value]]
    return name in dates || name === 'skipped' ? [[name, value]] : []
  })
  const ids = [...id, ...eventId, ...named]
  return { ...Object.fromEntries(entries), ...(ids.length === 0 ? {} : idFilterOf(ids)) }
}

/** Commander would report a missing option before an unknown one, which is usually the same one mistyped. */
export function requireOption(own: Readonly<Record<string, unknown>>, name: string, flags: string): void {
  if (own[name] === undefined) throw new CliError(`${flags} is required.`, exitCodes.usage)
}

// A route is the operator's function that tells a repair which inbox an event belongs to.
import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import type { RepairShardsOptions } from '@inorder/core/consumer'
import type { Context } from './command.ts'
import { exportOf } from './config.ts'
import { CliError, exitCodes } from './io.ts'
import type { WholeConsumer } from './whole-consumer.ts'

type Route = NonNullable<RepairShardsOptions['route']>

export const routeFileOf = ({ name }: WholeConsumer): string => `route-${name}.mjs`

/** Says how to write a route. The examples have placeholders, so that nobody can take one for the real rule. */
export function routeLines(consumer: WholeConsumer, file: string = routeFileOf(consumer)): string[] {
  const labels = consumer.inboxes.map(({ label = consumer.name }) => `'${label}'`)
  return [
    `Only you know which inbox of ${consumer.name} a missing event belongs to. Write the file ${file} with a function that returns ${labels.join(' or ')}, by the same rule as your publisher or your broker. For example:`,
    '  by outbox: export default ({ outbox }) => INBOX_OF_OUTBOX[outbox]',
    '  by topic:  export default ({ topic }) => INBOX_OF_TOPIC[topic]',
    `  by key:    export default ({ key }) => [${labels.join(', ')}][YOUR_HASH(key) % ${labels.length}]`,
    'The repair first checks that function against the events that have arrived.',
  ]
}

export async function loadRoute({ io, output }: Context, consumer: WholeConsumer, file: string): Promise<Route> {
  const path = resolve(io.cwd, file)
  const exists = existsSync(path)
  const route = exists ? await exportOf(path) : undefined
  if (typeof route === 'function') return route as Route
  for (const line of routeLines(consumer, file)) output.line(line)
  const problem = exists ? 'must export a function as its default' : 'does not exist'
  throw new CliError(`The route ${path} ${problem}. Nothing was changed.`, exitCodes.usage)
}

import type { OutboxError, RelayOptions } from '@inorder/core'
import type { Context } from '../command.ts'
import { make } from '../config.ts'
import { CliError, exitCodes } from '../io.ts'
import { messageOf } from '../message-of.ts'
import { aboutVariables } from './variables.ts'

/**
 * The relay that `relay run` runs and `doctor` checks, or undefined without one. Opens no connection.
 *
 * @throws CliError for a wrong setting. Next to a relay of variables, a variable without an effect is one.
 */
export async function configuredRelay({ config, outbox }: Context): Promise<RelayOptions | undefined> {
  const { relay, isFromVariables, unused } = await config()
  if (relay === undefined) return undefined
  if (isFromVariables && unused.length > 0) throw new CliError(unused.join(' '), exitCodes.usage)
  const publisher = await make('relay.publisher', relay.publisher).catch((error: unknown) => {
    if (error instanceof CliError) throw error
    throw new CliError(`Cannot create the publisher of the configuration: ${messageOf(error)}`, exitCodes.usage)
  })
  const options = { ...relay, publisher }
  if (!isFromVariables) return options
  try {
    // A relay checks its options when it is created, and does nothing until it starts.
    outbox.relay(options)
    return options
  } catch (error) {
    throw new CliError(aboutVariables('RELAY', (error as OutboxError).problems).join(' '), exitCodes.usage)
  }
}

import type { Receiver } from '../../contract/receiver.ts'
import type { BrokerBacklog, ReceiverStatus } from '../../contract/relay-state.ts'
import { noop, orAbort, sleep } from '../../kit/waits.ts'
import { createReceiving, type ReceiverHealth, type Receiving, type ReceivingOptions } from './receiving.ts'
import type { ReceiverSignal } from '../signals.ts'

const worstFirst: readonly ReceiverStatus[] = ['refused', 'not-storing', 'connecting', 'full', 'receiving']
const readAgainEveryMs = 10_000

/** Runs each receiver separately, so that a fault of one stops no other. They report as one: the worst. */
export function receiveFromAll(receivers: readonly Receiver[], options: Omit<ReceivingOptions, 'receiver'>): Receiving {
  const { writer, stopped } = options
  const all = receivers.map((receiver) => createReceiving({ ...options, receiver, emit }))

  function health(): ReceiverHealth {
    const healths = all.map((each) => each.health())
    const { status, forMs, cause } = healths.reduce((worst, each) =>
      worstFirst.indexOf(each.status) < worstFirst.indexOf(worst.status) ? each : worst,
    )
    const backlog = totalOf(healths.map((each) => each.backlog))
    return { status, forMs, cause, ...(backlog && { backlog }) }
  }

  function emit(signal: ReceiverSignal): void {
    if (signal.kind === 'received') options.emit(signal)
    else if (signal.kind === 'backlog') options.emit({ ...signal, backlog: health().backlog })
    else options.emit({ ...signal, status: health().status })
  }

  /** No new message may come. A failure needs no report: the messages stay held, which is one. */
  async function keepReadingAgain(): Promise<void> {
    do await orAbort(writer.readAgain(), stopped).catch(noop)
    while (await sleep(readAgainEveryMs, stopped))
  }

  return {
    check: () => Promise.all(all.map((each) => each.check())).then(noop),
    run: () => Promise.all([keepReadingAgain(), ...all.map((each) => each.run())]).then(noop),
    health,
  }
}

/** An empty queue says nothing about one that is unknown. */
function totalOf(backlogs: readonly (BrokerBacklog | undefined)[]): BrokerBacklog | undefined {
  const messages = backlogs.reduce((sum, each) => sum + (each?.messages ?? 0), 0)
  if (messages === 0 && backlogs.includes(undefined)) return undefined
  const [stalled] = backlogs.flatMap((each) => each?.stalled ?? []).sort((a, b) => b.forMs - a.forMs)
  return { messages, ...(stalled && { stalled }) }
}

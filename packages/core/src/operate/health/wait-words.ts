import { earlierCopies, kindText, unknownTypes, type WaitsFor } from '../../contract/handler-set.ts'
import { amount } from '../../kit/wording.ts'
import { lateStartPrefix } from '../../postgres/schema/late-start.ts'
import type { WaitingEvents } from '../inspect/counts.ts'

// The command line and the dashboard name the waits of an inbox with these words.

/** Each text continues "It waits for". */
export const waitInWords: Readonly<Record<WaitsFor, string>> = {
  handler: 'a handler',
  past: 'a backfill or startAt',
  'earlier-copies': "a backfill's earlier copies",
}

/** Whether a destination that is reported as unavailable stands for one of these waits, and not for an outage. */
export function isWaitDestination(destination: string, { isInbox }: { readonly isInbox: boolean }): boolean {
  return isInbox && [unknownTypes, lateStartPrefix, earlierCopies].some((start) => destination.startsWith(start))
}

/** Returns a sentence such as `37 events of type order.refunded wait for a handler`, without a full stop. */
export function waitingSentence({ count, more, waitsFor, ...kind }: WaitingEvents): string {
  const events = amount(count, more ? 'at least' : 'exactly', 'event')
  return `${events} of ${kindText(kind)} ${count === 1 ? 'waits' : 'wait'} for ${waitInWords[waitsFor]}`
}

import type { RelaySignal } from '@inorder/core'
import { type LogEntry, logEntryOf, vocabularyOf } from '@inorder/core/watch'
import { messageWithCause } from '../message-of.ts'

const terms = vocabularyOf({ schema: 'outbox' })

export function entryOf(signal: RelaySignal): LogEntry | undefined {
  return logEntryOf(signal, terms, messageWithCause)
}

import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import { relayChannel, type RelayMessage } from '@inorder/core'
import { fillDefaults } from '@inorder/core/adapter'
import { type TelemetryOptions, telemetryTable } from './options.ts'

/** Metrics of a wrong schema are empty, and no alert fires for an outbox that never had any. */
export function watchSchemas(sources: readonly TelemetryOptions[]): { warnOfMismatch(): void; close(): void } {
  const named = sources.flatMap((source) => (source.outboxes ? [] : fillDefaults(source, telemetryTable).schema))
  const running = new Set<string>()
  const note = (message: unknown): void => void running.add((message as RelayMessage).schema)
  function close(): void {
    unsubscribe(relayChannel.name, note)
    running.clear()
  }
  if (named.length > 0) subscribe(relayChannel.name, note)
  return {
    close,
    warnOfMismatch() {
      const silent = named.find((schema) => !running.has(schema))
      const other = [...running].find((schema) => !named.includes(schema))
      if (silent === undefined || other === undefined) return
      close()
      process.emitWarning(
        `The metrics of "${silent}" are empty, because no relay or consumer of that schema has run in this process. For the one that runs, pass schema: '${other}'.`,
        'InorderWarning',
      )
    },
  }
}

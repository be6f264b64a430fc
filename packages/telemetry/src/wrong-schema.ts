import { hasSubscribers, subscribe, unsubscribe } from 'node:diagnostics_channel'
import type { RelayMessage } from '@inorder/core'
import type { Meter } from '@opentelemetry/api'
import { gaugeOf, observed } from './instruments.ts'
import { metricNames } from './metric-names.ts'

/** Nothing is published there: a subscription tells the other telemetries of the process that a schema has one. */
const channelOf = (schema: string): string => `inorder:telemetry:${schema}`

/**
 * Metrics of a wrong schema are empty, and no alert fires for an outbox that never had any. So a collection warns, once,
 * if nothing of this schema has run and a schema without telemetry has.
 */
export function watchSchema(meter: Meter, schema: string): { note(told: RelayMessage): void; close(): void } {
  const running = new Set<string>()
  let hasWarned = false
  const mark = (): void => undefined
  subscribe(channelOf(schema), mark)
  const end = observed(meter, [gaugeOf(meter, metricNames.slotsOwned)], () => {
    const other = [...running].find((each) => !hasSubscribers(channelOf(each)))
    if (hasWarned || other === undefined || running.has(schema)) return
    hasWarned = true
    process.emitWarning(
      `The metrics of "${schema}" are empty, because no relay or consumer of that schema has run in this process. For the one that runs, pass schema: '${other}'.`,
      'InorderWarning',
    )
  })
  return {
    note(told) {
      // The outboxes of `relayMany` are observed by their names.
      if (told.outbox === undefined || told.schema === schema) running.add(told.schema)
    },
    close() {
      unsubscribe(channelOf(schema), mark)
      end()
    },
  }
}

import { hasSubscribers, subscribe, unsubscribe } from 'node:diagnostics_channel'
import type { RelayMessage } from '@inorder/core/internal/tools'
import type { Meter } from '@opentelemetry/api'
import { warn } from '@inorder/core/internal/kit'
import { gaugeOf, observed } from './instruments.ts'
import { metricNames } from './metric-names.ts'

/** Nothing is published there: a subscription tells the other telemetries of the process that a schema has one. */
const channelOf = (schema: string): string => `inorder:telemetry:${schema}`

/** No alert fires for metrics that never existed. So a collection warns, once, of a wrong schema or a missed start. */
export function watchSetup(meter: Meter, schema: string): { note(told: RelayMessage): void; close(): void } {
  const others = new Set<string>()
  const started = new WeakSet<RelayMessage['source']>()
  let own: RelayMessage['source'] | undefined
  let hasWarned = false

  function problem(): string | undefined {
    if (own !== undefined)
      return own.health().state === 'running' && !started.has(own)
        ? 'are incomplete, because they were created while its relay or consumer was running. Create them before start().'
        : undefined
    const other = [...others].find((each) => !hasSubscribers(channelOf(each)))
    return (
      other &&
      `are empty, because no relay or consumer of that schema has run in this process. For the one that runs, pass schema: '${other}'.`
    )
  }

  const mark = (): void => undefined
  subscribe(channelOf(schema), mark)
  const end = observed(meter, [gaugeOf(meter, metricNames.slotsOwned)], () => {
    const found = hasWarned ? undefined : problem()
    if (found === undefined) return
    hasWarned = true
    warn(`The metrics of "${schema}" ${found}`)
  })
  return {
    note(told) {
      if (told.signal.kind === 'started') started.add(told.source)
      if (told.schema === schema) own = told.source
      // The outboxes of `relayMany` are observed by their names.
      else if (told.outbox === undefined) others.add(told.schema)
    },
    close() {
      unsubscribe(channelOf(schema), mark)
      end()
    },
  }
}

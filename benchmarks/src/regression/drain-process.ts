import type { RelayOptions } from '@inorder/core'
import { liveWithParent, tellParent } from '../../../test/chaos/parent-channel.ts'
import { drainByRelay } from '../drain-relay.ts'
import { inorder, sinkPublisher } from '../peers/contenders/inorder.ts'
import { judge, type Verdict } from '../peers/judge.ts'
import { createSink } from '../peers/sink.ts'
import { type Backlog, writtenOf } from '../peers/work.ts'

// One version of `@inorder/core`. The parent chooses it with an option of node.

export type DrainOrder =
  | { readonly kind: 'migrate'; readonly url: string }
  | { readonly kind: 'drain'; readonly url: string; readonly backlog: Backlog; readonly options: Partial<RelayOptions> }

export type DrainAnswer =
  | { readonly kind: 'migrated' }
  | { readonly kind: 'drained'; readonly rate: number; readonly cpuMicros: number; readonly verdict: Verdict }

async function answer(order: DrainOrder): Promise<DrainAnswer> {
  if (order.kind === 'migrate') {
    await inorder.prepare(order.url)
    return { kind: 'migrated' }
  }
  const sink = createSink({ perRunMs: 1, perEventMs: 0 })
  const { events, seconds, cpuSeconds, left } = await drainByRelay(order.url, sinkPublisher(sink), order.options)
  const verdict = judge(sink.take(), writtenOf(order.backlog), left)
  return { kind: 'drained', rate: events / seconds, cpuMicros: (cpuSeconds * 1e6) / events, verdict }
}

liveWithParent()
process.on('message', (order: DrainOrder) => void answer(order).then(tellParent))
await tellParent({ kind: 'started' })

import type { Operator } from '@inorder/core'

/** Pass `outbox.operator({ actor: 'support' })`, or `consumer.operator(…)` to act on an inbox. */
export async function repair(operator: Operator, failover: { publishedFrom: Date; publishedTo: Date }) {
  await operator.requeue({ topic: 'orders', cause: 'unknown currency' })
  await operator.discard({ topic: 'views', status: 'held' }, { reason: 'not needed' })
  return operator.replay(failover, { dryRun: true })
}

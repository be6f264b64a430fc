// @ts-expect-error -- kafkajs has no types for its inner files.
import untyped from 'kafkajs/src/network/requestQueue/index.js'

interface RequestQueue {
  readonly pending: readonly unknown[]
  scheduleCheckPendingRequests: (this: RequestQueue) => void
}

const corrected = Symbol.for('inorder.kafkajs-idle-timer')

/**
 * kafkajs 2.2.4 checks an empty queue of requests forever, with a negative timeout. That wakes the process every millisecond, and
 * Node.js prints a TimeoutNegativeWarning. Its clients do not expose their queues, so this changes all of them.
 */
export function stopIdleTimer(): void {
  const { prototype } = untyped as { readonly prototype: RequestQueue }
  if (corrected in prototype) return
  const schedule = prototype.scheduleCheckPendingRequests
  Object.assign(prototype, {
    [corrected]: true,
    scheduleCheckPendingRequests(this: RequestQueue) {
      if (this.pending.length > 0) schedule.call(this)
    },
  })
}

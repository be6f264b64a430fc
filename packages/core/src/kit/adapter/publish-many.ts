import type { Publisher, PublishMany } from '../../contract/publisher.ts'

/**
 * The member `many` for a `publish` that can share its signal with other calls: it stops listening when it ends. The waits of this
 * kit and `coalesce` do that, with one listener for all calls.
 */
export function publishMany(publish: Publisher['publish']): PublishMany {
  return {
    replaces: publish,
    publish(batches, signal, answer) {
      for (const [index, batch] of batches.entries())
        publish(batch, signal).then(
          (result) => answer(index, result),
          (cause: unknown) => answer(index, { acknowledged: 0, failure: { kind: 'unknown', cause } }),
        )
    },
  }
}

import type { ShortRetention } from '@inorder/core'
import type { Context } from './command.ts'

/** Reads the retention for a note. A role may lack the rights for that, and its command must still work. */
export async function shortRetentionOf({ operator, reading }: Context): Promise<ShortRetention | undefined> {
  const counts = await operator.counts({ ...reading, limit: 1, published: false }).catch(() => undefined)
  return counts?.shortRetention
}

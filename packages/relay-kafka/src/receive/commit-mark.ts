import type { Place } from '../reader.ts'

// Every commit carries the metadata `inorder:FROM-TO`, which says that Inorder itself has acknowledged these offsets. So a group that is
// ahead of the inbox after a restore can be told from a group that someone else has moved. TO is the committed offset, because a tool
// may keep the metadata when it changes the offset.

export interface MarkedPlace extends Place {
  /** The offset to which someone else last moved the group, or else 0. It is undefined for a commit that has no mark. */
  readonly ownFrom?: bigint | undefined
}

export function markOf({ ownFrom = 0n, from }: MarkedPlace): string {
  return `inorder:${ownFrom}-${from}`
}

export function withMark(place: Place, metadata: string | null | undefined): MarkedPlace {
  const [, ownFrom, to] = /^inorder:(\d+)-(\d+)$/.exec(metadata ?? '') ?? []
  return ownFrom !== undefined && to === String(place.from) ? { ...place, ownFrom: BigInt(ownFrom) } : place
}

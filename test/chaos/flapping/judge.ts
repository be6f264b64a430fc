import {
  type Deliveries,
  type Delivery,
  judgeShares,
  msBetween,
  type Shares,
  textsOf,
  writtenDuring,
} from '../slow/judge.ts'

export interface Recovery extends Shares {
  /** How long after the end of the trouble each side had delivered all its events, in ms. Null if it never did. */
  readonly backlogMs: { readonly inorder: number | null; readonly plain: number | null }
}

/** Inorder's backlog must be gone this long after the backlog of the plain code. */
const mostLaterMs = 15_000

/** Judges what was delivered while an outage came and went, and how soon the rest followed. Pure. */
export function judgeRecovery(evidence: Deliveries): Recovery {
  const shares = judgeShares(evidence, 'Inorder')
  const written = writtenDuring(evidence)

  function backlogMsOf(deliveries: readonly Delivery[]): number | null {
    const waiting = new Set(written)
    let ms = 0
    for (const { eventId, at } of deliveries)
      if (at !== undefined && waiting.delete(eventId)) ms = Math.max(ms, msBetween(evidence.until, at))
    return waiting.size === 0 ? ms : null
  }

  const [inorder, plain] = [backlogMsOf(evidence.byRelays), backlogMsOf(evidence.byPlainLoop)]
  const broken = textsOf([
    [plain === null, 'the plain code never delivered its backlog'],
    [inorder === null, 'Inorder never delivered its backlog'],
    [
      inorder !== null && plain !== null && inorder > plain + mostLaterMs,
      `Inorder's backlog was gone after ${inorder} ms, and the plain code's after ${plain} ms`,
    ],
  ])
  return { ...shares, backlogMs: { inorder, plain }, broken: [...shares.broken, ...broken] }
}

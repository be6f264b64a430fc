import type { SqlConnector } from '@inorder/core'
import { overview, type Verdict } from '@inorder/core/watch'
import { findSchemas } from '@inorder/core/internal/tools'
import { within } from '@inorder/core/adapter'

/** One of many outboxes, with what was last seen of it. Before its first turn it has neither verdict nor error. */
export interface JudgedOutbox {
  readonly schema: string
  readonly verdict?: Verdict
  readonly error?: unknown
  readonly readAtMs?: number
}

/** The outboxes and inboxes among which a visitor chooses. */
export interface Outboxes {
  has(schema: string): Promise<boolean>
  /** All of them. Starts to judge them again, if their verdicts are old. */
  judged(): Promise<readonly JudgedOutbox[]>
  close(): Promise<void>
}

/** How long a visitor waits for verdicts, in ms. The page shows the others with its next refresh. */
const waitMs = 70
/** The pause after a round, as a multiple of its duration: so a thousand outboxes take a fifth of one connection. */
const rest = 4
/** One locked outbox must not delay the verdicts of all the others for long. */
const judging = { limit: 200, published: false, statementTimeoutMs: 1000 }

export function createOutboxes(client: SqlConnector, schemas: readonly string[]): Outboxes {
  const verdicts = new Map<string, JudgedOutbox>()
  const closed = new AbortController()
  let names: readonly string[] = []
  let round: Promise<void> | undefined
  let nextRoundAtMs = 0

  async function list(): Promise<readonly string[]> {
    const found = await findSchemas({ client, schemas })
    // A name without a pattern is listed also if it is missing, so that its row reports that.
    names = [...new Set([...schemas.filter((name) => !name.includes('*')), ...found.map(({ schema }) => schema)])]
    return names
  }

  async function judgeAll(): Promise<void> {
    const beganMs = performance.now()
    for (const schema of names) {
      if (closed.signal.aborted) return
      const seen = await overview({ client, schema }, judging).then(
        ({ verdict }) => ({ verdict }),
        (error: unknown) => ({ error }),
      )
      verdicts.set(schema, { schema, ...seen, readAtMs: Date.now() })
    }
    nextRoundAtMs = performance.now() + Math.max(2000, Math.min(60_000, rest * (performance.now() - beganMs)))
  }

  return {
    has: async (schema) => names.includes(schema) || (await list()).includes(schema),
    async judged() {
      await list()
      if (performance.now() >= nextRoundAtMs)
        round ??= judgeAll().finally(() => {
          round = undefined
        })
      await within(round, waitMs)
      // A verdict from an earlier visit is no evidence.
      const isRecent = ({ readAtMs = 0 }: JudgedOutbox): boolean => Date.now() - readAtMs < 120_000
      return names.map((schema) => [verdicts.get(schema) ?? { schema }].find(isRecent) ?? { schema })
    },
    async close() {
      closed.abort()
      await round
    },
  }
}

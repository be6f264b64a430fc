import { OutboxError } from '../../contract/errors.ts'
import type { HandlerSet } from '../../contract/handler-set.ts'
import type { OperatorParts } from '../session.ts'
import type { BackfillProgress } from './backfill-options.ts'

/** The part of a backfill that one outbox contributes to one topic, with the checked options. Only the first four properties differ between the parts. */
export interface Backfill {
  readonly outbox: OperatorParts
  readonly origin: string
  readonly topic: string
  readonly query: string | undefined
  readonly replaces: readonly string[]
  readonly inbox: OperatorParts
  readonly replicas: readonly HandlerSet[]
  /** Whether a replica validates payloads. */
  readonly hasDefinitions: boolean
  readonly trustReset: boolean
  readonly since: Date | undefined
  readonly reset: string | undefined
  readonly signal: AbortSignal
  readonly tell: (step: BackfillProgress['step'], copied?: number, total?: number) => void
}

export type BackfillParts<Part = Backfill> = readonly [Part, ...Part[]]

/** Works on one outbox after the other. If there are several, an error says which of them it is about. */
export async function eachOutbox<Part extends Pick<Backfill, 'outbox'>, T>(
  parts: readonly Part[],
  work: (part: Part, index: number) => Promise<T>,
): Promise<BackfillParts<T>> {
  const results: T[] = []
  for (const [index, part] of parts.entries())
    try {
      results.push(await work(part, index))
    } catch (cause) {
      if (parts.length === 1 || !(cause instanceof OutboxError)) throw cause
      const where = `Outbox ${String(index + 1)} of ${String(parts.length)}, in the schema ${part.outbox.names.schema}`
      throw new OutboxError(cause.code, `${where}: ${cause.message}`, { cause, problems: cause.problems })
    }
  return results as unknown as BackfillParts<T>
}

import { inspect } from 'node:util'
import { textOption, within } from '@inorder/core/adapter'
import { redactForeign } from '@inorder/core/internal'
import { warn } from '@inorder/core/internal/kit'
import type { Guard } from './access.ts'
import type { DashboardOptions } from '../options.ts'
import { refusalPage } from './refusal-page.ts'

type Authorize = NonNullable<DashboardOptions['authorize']>

/** Without either, `authorize` refused the visitor. */
interface Decision {
  readonly actor?: string
  readonly fault?: string
}

/** Shorter than the 60 s after which nginx answers in our place. */
const defaultDeadlineMs = 10_000
/** An open page asks every few seconds, and must not fill the log. */
const repeatWarningMs = 60_000

/** Admits the visitors for whom `authorize` returns a name. Its faults go to the log, never to the visitor. */
export function authorizeGuard(authorize: Authorize, deadlineMs: number = defaultDeadlineMs): Guard {
  let warned = { fault: '', atMs: 0 }
  return async (request, answer) => {
    const { actor, fault } = await decide(authorize, request, deadlineMs)
    if (actor !== undefined) return answer(request, actor)
    if (fault !== undefined && (fault !== warned.fault || Date.now() - warned.atMs >= repeatWarningMs)) {
      warned = { fault, atMs: Date.now() }
      warn(
        `The dashboard refused a visitor, because \`authorize\` ${fault}. It must return a name, or undefined to refuse.`,
      )
    }
    return refusalPage(403, 'You may not enter: the option `authorize` refused this request.')
  }
}

async function decide(authorize: Authorize, request: Request, deadlineMs: number): Promise<Decision> {
  try {
    const answer = await within(authorize(request), deadlineMs)
    return answer === undefined ? { fault: `did not answer within ${deadlineMs / 1000} s` } : decisionOf(answer.value)
  } catch (error) {
    // Quoted, because the text may come from the visitor and have line breaks.
    const text = error instanceof Error ? error.message : inspect(error, { depth: -1 })
    return { fault: `threw ${JSON.stringify(redactForeign(text).slice(0, 300))}` }
  }
}

function decisionOf(result: unknown): Decision {
  if (result === undefined || result === '') return {}
  // Not the fields of an object: a user or a session has secrets.
  if (typeof result !== 'string') return { fault: `returned ${inspect(result, { depth: -1 })}` }
  const problem = textOption({ maxBytes: 255 }).check(result)
  return problem === undefined ? { actor: result } : { fault: `returned an invalid name, which ${problem}` }
}

// The entry point `@inorder/core/internal/kit` is private, like `/internal`. It has the small functions that our own packages share. Every
// adapter loads it, so it must not import the code of operators.

export { batchHandlerOf } from '../consumer/handle/batch-handler.ts'
export { wireNames } from '../contract/event.ts'
export { redact, redactForeign } from '../contract/redact.ts'
export {
  type ClientOptionRule,
  type ClientOptionTable,
  credentialsError,
  sortClientOptions,
  type SortedClientOptions,
  warnOfIgnored,
} from '../kit/adapter/client-options.ts'
export {
  cloudEventHeaders,
  cloudEventsOption,
  type Envelope,
  envelopeFor,
} from '../kit/adapter/cloud-events-envelope.ts'
export { errorText } from '../kit/error-text.ts'
export { errorSummary, summaryText } from '../kit/innermost-cause.ts'
export type { TableOf } from '../kit/option-table.ts'
export { reasonOf } from '../kit/reason-of.ts'
export { reconnectPauseMs } from '../kit/reconnect.ts'
export { urlProblem } from '../kit/url-problem.ts'
export { isUuid } from '../kit/uuid.ts'
export { warnOnce, withFallback, withoutPromise } from '../kit/user-functions.ts'
export { firstAbort, longestTimerMs, noop } from '../kit/waits.ts'
export { warn } from '../kit/warn.ts'

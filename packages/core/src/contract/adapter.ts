// The entry point `@inorder/core/adapter`: what every adapter would otherwise write itself.

export { coalesce, type CoalesceOptions, type Submit } from './coalesce.ts'
export { errorText } from './error-text.ts'
export { keepTraces } from './keep-traces.ts'
export {
  checkOptions,
  choiceOption,
  connectorOption,
  fillDefaults,
  type Filled,
  flagOption,
  functionOption,
  listOption,
  nameOption,
  numberOption,
  objectOption,
  optionProblems,
  type OptionRule,
  type OptionTable,
  refuseProblems,
  required,
  type TableOf,
  textOption,
} from './option-table.ts'
export { publishInOrder } from './publish-in-order.ts'
export { publishMany } from './publish-many.ts'
export { keepConnected, type KeepConnectedOptions, type KeptConnection, reconnectPauseMs } from './reconnect.ts'
export { rawBytes, rawHeaders, rawText } from './raw-message.ts'
export { reasonOf } from './reason-of.ts'
export { acceptAdvice, acceptOption, type Risks } from './risks.ts'
export {
  backoff,
  type Deadline,
  type FirstAbort,
  firstAbort,
  longestTimerMs,
  noop,
  orAbort,
  sleep,
  withDeadline,
  within,
} from './waits.ts'
export { innermostCause } from './innermost-cause.ts'
export {
  type ClientOptionRule,
  type ClientOptionTable,
  credentialsError,
  sortClientOptions,
  type SortedClientOptions,
  warnOfIgnored,
} from './client-options.ts'
export { urlProblem } from './url-problem.ts'
export {
  awaited,
  notify,
  routing,
  syncFunctionOption,
  syncResult,
  warnOnce,
  withFallback,
  withoutPromise,
} from './user-functions.ts'
export { wireHeaders } from './wire.ts'
export { type PublisherWrapper, wrapPublisher } from './wrap-publisher.ts'

// The entry point `@inorder/core/adapter`: what every adapter would otherwise write itself.

export { coalesce, type CoalesceOptions, type Submit } from '../kit/coalesce.ts'
export { keepTraces } from '../kit/adapter/keep-traces.ts'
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
  textOption,
} from '../kit/option-table.ts'
export { lossAdvice } from '../kit/adapter/loss-advice.ts'
export { publishInOrder } from '../kit/adapter/publish-in-order.ts'
export { publishMany } from '../kit/adapter/publish-many.ts'
export { keepConnected, type KeepConnectedOptions, type KeptConnection } from '../kit/reconnect.ts'
export { rawBytes, rawHeaders, rawText } from '../kit/adapter/raw-message.ts'
export { acceptAdvice, acceptOption, type Risks } from '../kit/adapter/risks.ts'
export { backoff, type Deadline, orAbort, sleep, withDeadline, within } from '../kit/waits.ts'
export { awaited, notify, routing, syncFunctionOption, syncResult } from '../kit/user-functions.ts'
export { wireHeaders } from '../contract/wire.ts'
export { type PublisherWrapper, wrapPublisher } from '../kit/adapter/wrap-publisher.ts'

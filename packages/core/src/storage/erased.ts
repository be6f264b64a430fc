import { quoteLiteral } from './names.ts'

/** What replaces the errors of an event, which may quote its payload. As its last error, it marks the event as erased. */
export const erasedError = 'The error text was erased with the content of the event'

/** Whether event `e` was erased; null without a last error. */
export const isErasedSql: string = `e.last_error = ${quoteLiteral(erasedError)}`

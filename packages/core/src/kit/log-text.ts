import type { Logger } from '../contract/logger.ts'
import { notify, warnOnce } from './user-functions.ts'
import { warn } from './warn.ts'

/** Writes one text that belongs to no relay. Without a logger it becomes a process warning. A fault of the logger is not thrown. */
export function logText(logger: Logger | undefined, level: 'warn' | 'error', text: string): void {
  if (logger === undefined) warn(text)
  else notify(() => logger[level](text), warnOnce('logger'))
}

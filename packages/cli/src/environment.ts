import type { Io } from './io.ts'

/**
 * The value of a variable, or undefined when it is not set or empty. A file with CRLF leaves a carriage return in the
 * value, and `docker --env-file` keeps the quotes around it: neither belongs to the value.
 */
export function environmentValue(env: Io['env'], name: string): string | undefined {
  const value = cleaned(env[name] ?? '')
  return value === '' ? undefined : value
}

/** The same for the value of a flag, which a script often takes from such a variable. */
export function cleaned(value: string): string {
  return value
    .trim()
    .replace(/^(["'])(.*)\1$/s, '$2')
    .trim()
}

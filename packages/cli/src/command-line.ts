import { redact } from '@inorder/core/redact'

/** A command line to copy into a shell. Passwords in URLs are removed, because it is shown and logged. */
export function commandLine(args: readonly string[]): string {
  return ['inorder', ...args.map((word) => quoted(redact(word)))].join(' ')
}

export function quoted(word: string): string {
  return /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`
}

/** Removes the password before the host or in a parameter. Unlike a redacted address, the result still works with PGPASSWORD. */
export function withoutPassword(url: string): string {
  const [base = '', query = ''] = url.split(/\?(.*)/s)
  const isSecret = (parameter: string): boolean =>
    /pass|secret|token/i.test([...new URLSearchParams(parameter).keys()].join())
  const kept = query
    .split('&')
    .filter((parameter) => !isSecret(parameter))
    .join('&')
  return `${base.replace(/^([^/]*\/\/[^:/]*):.*@/s, '$1@')}${kept === '' ? '' : `?${kept}`}`
}

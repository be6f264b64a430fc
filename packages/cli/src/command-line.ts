import { redact } from '@inorder/core/redact'

/** A command line to copy into a shell. Passwords in URLs are removed, because it is shown and logged. */
export function commandLine(args: readonly string[]): string {
  return ['inorder', ...args.map((word) => quoted(redact(word)))].join(' ')
}

export function quoted(word: string): string {
  return /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`
}

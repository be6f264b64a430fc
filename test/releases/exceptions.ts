/** A difference from a release that is allowed. */
export interface Exception {
  readonly release: string
  /** A name of its surface, the end of the title of one of its tests, or `grants for` an operator action. */
  readonly names: readonly string[]
  readonly kind: 'corrected wrong result' | 'security fix'
  readonly reason: string
}

export const exceptions: readonly Exception[] = [
  {
    release: '03a5604',
    names: ['grants for erase'],
    kind: 'corrected wrong result',
    reason: 'Its own `erase` already failed with the documented grants, which lacked UPDATE on `failures`.',
  },
  {
    release: '03a5604',
    names: ['route / of the dashboard'],
    kind: 'security fix',
    reason: 'Without `authorize` it admitted every request from localhost, and so every visitor behind a proxy.',
  },
]

export function exceptedIn(commit: string): string[] {
  return exceptions.flatMap(({ release, names }) => (release === commit ? names : []))
}

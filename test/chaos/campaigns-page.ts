import type { Verdict } from './judge.ts'

export const campaignsPageFile = new URL('campaigns.md', import.meta.url)

/** Only the campaign with a sick process measures these waits. */
interface Waits {
  readonly longestWaitSeconds: Readonly<Record<string, number>>
}

/** A campaign that crashed has no verdict, and its row has no numbers. */
export function campaignRow(args: readonly string[], verdict: Partial<Verdict & Waits>): string {
  const { ok, events, lost, outOfOrder, faults = {}, longestWaitSeconds: waits = {} } = verdict
  const injected = Object.entries(faults).map(
    ([fault, count]) => `${fault} ${count}${fault in waits ? ` (longest wait ${waits[fault]} s)` : ''}`,
  )
  const counts = [events, lost, outOfOrder].map((count) => count?.toLocaleString('en-US') ?? '–')
  return `| \`${args.join(' ')}\` | ${ok ? 'yes' : '**no**'} | ${counts.join(' | ')} | ${injected.join(', ')} |`
}

export function campaignsPage(commit: string, rows: readonly string[]): string {
  return `# Results of the campaigns

The release run, \`npm run nightly\`, writes this page. It played these campaigns at commit \`${commit}\`. To repeat one, pass its
arguments to \`npm run campaign --\`. [Chaos](README.md) explains the faults and the promises.

| Campaign | Every promise kept | Events | Lost | Out of order | Injected faults |
| --- | --- | --: | --: | --: | --- |
${rows.toSorted().join('\n')}
`
}

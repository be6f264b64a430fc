import { mkdir, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'

/** Old addresses of pages, and the page or section that replaces each. */
export const movedPages: Readonly<Record<string, string>> = {
  'how-to/alerts/breaker-open': 'how-to/alerts#outboxbreakeropen',
  'how-to/alerts/delivery-slow': 'how-to/alerts#outboxdeliveryslow',
  'how-to/alerts/event-failed': 'how-to/alerts#outboxeventfailed',
  'how-to/alerts/lane-blocked': 'how-to/alerts#outboxlaneblocked',
  'how-to/alerts/long-transaction': 'how-to/alerts#outboxlongtransaction',
  'how-to/alerts/metrics-missing': 'how-to/alerts#outboxmetricsmissing',
  'how-to/alerts/pending-too-old': 'how-to/alerts#outboxpendingtooold',
  'how-to/alerts/relay-not-finding': 'how-to/alerts#outboxrelaynotfinding',
  'how-to/alerts/retention-stalled': 'how-to/alerts#outboxretentionstalled',
  'how-to/consume-with-the-inbox': 'how-to/consume#with-your-own-loop',
  'how-to/migrate-from-a-hand-written-outbox': 'how-to/migrate#from-an-outbox-table-yours-or-debeziums',
  'how-to/migrate-from-debezium': 'how-to/migrate#from-an-outbox-table-yours-or-debeziums',
  'how-to/migrate-from-graphile-worker': 'how-to/migrate#from-pg-boss-or-graphile-worker',
  'how-to/migrate-from-pg-boss': 'how-to/migrate#from-pg-boss-or-graphile-worker',
  'how-to/serialise-writes': 'how-to/strict-order#serialise-the-writers-of-a-key',
}

/** Writes a page at each old address that redirects to the new one. A static site has no other redirects. */
export async function writeMovedPages(outDir: string): Promise<void> {
  for (const [from, to] of Object.entries(movedPages)) {
    const file = join(outDir, `${from}.html`)
    const link = `${'../'.repeat(from.split('/').length - 1)}${to}`
    await mkdir(dirname(file), { recursive: true })
    await writeFile(
      file,
      `<!doctype html><meta charset="utf-8"><meta http-equiv="refresh" content="0; url=${link}"><title>Moved</title><a href="${link}">This page has moved.</a>\n`,
    )
  }
}

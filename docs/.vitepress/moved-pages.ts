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
  'how-to/consume-with-the-inbox': 'how-to/process-once',
  'how-to/migrate-from-a-hand-written-outbox': 'how-to/move-from-another-tool#from-an-outbox-table-yours-or-debeziums',
  'how-to/migrate-from-debezium': 'how-to/move-from-another-tool#from-an-outbox-table-yours-or-debeziums',
  'how-to/migrate-from-graphile-worker': 'how-to/move-from-another-tool#from-pg-boss-or-graphile-worker',
  'how-to/migrate-from-pg-boss': 'how-to/move-from-another-tool#from-pg-boss-or-graphile-worker',
  'how-to/serialise-writes': 'explanation/ordering#serialise-the-writers-of-a-key',
  'explanation/architecture': 'contributing/architecture',
  'explanation/failures': 'explanation/guarantees#when-an-event-fails',
  'explanation/promises': 'explanation/guarantees',
  'explanation/why-this-fetch': 'contributing/why-this-fetch',
  'how-to/change-the-ordering': 'explanation/ordering#change-the-mode',
  'how-to/cloudevents': 'reference/messages#cloudevents',
  'how-to/erase-a-person': 'how-to/delete-events#erase-a-person',
  'how-to/limit-the-rate': 'how-to/publish#limit-the-rate',
  'how-to/many-outboxes': 'how-to/tenants-and-shards',
  'how-to/migrate': 'how-to/move-from-another-tool',
  'how-to/operate-failed-events': 'how-to/alerts#outboxeventfailed',
  'how-to/prove-order': 'how-to/where-is-my-event#find-what-is-missing',
  'how-to/publish-from-any-language': 'how-to/deploy#as-a-container',
  'how-to/run-the-relay-as-a-process': 'how-to/deploy',
  'how-to/schedule-events': 'how-to/publish#publish-later',
  'how-to/several-groups': 'how-to/publish#publish-to-several-brokers',
  'how-to/several-servers': 'how-to/tenants-and-shards#shards',
  'how-to/share-the-dashboard': 'how-to/use-the-dashboard#share-it',
  'how-to/strict-order': 'explanation/ordering#keep-strict-order',
  'how-to/telemetry': 'how-to/monitoring',
  'reference/brokers': 'contributing/brokers',
  'reference/core': 'how-to/publish',
  'reference/glossary': 'contributing/glossary',
  'reference/verdict': 'reference/states#the-verdict',
  'reference/why': 'reference/states#states-of-an-event',
  'reference/your-functions': 'contributing/your-functions',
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

import { mkdir, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'

/** Old addresses of pages, and the page or section that replaces each. */
export const movedPages: Readonly<Record<string, string>> = {
  'explanation/architecture': 'contributing/architecture',
  'explanation/concepts': 'manual/2-how-it-works',
  'explanation/failures': 'reference/failures#when-an-event-fails',
  'explanation/guarantees': 'manual/2-how-it-works#what-inorder-promises',
  'explanation/ordering': 'manual/2-how-it-works#what-stays-in-order',
  'explanation/performance': 'topics/scale#figures-to-plan-with',
  'explanation/promises': 'manual/2-how-it-works#what-inorder-promises',
  'explanation/why-this-fetch': 'contributing/why-this-fetch',
  faq: 'manual/2-how-it-works',
  'how-to/a-real-application': 'manual/3-a-real-application',
  'how-to/alerts/breaker-open': 'how-to/alerts#outboxbreakeropen',
  'how-to/alerts/delivery-slow': 'how-to/alerts#outboxdeliveryslow',
  'how-to/alerts/event-failed': 'how-to/alerts#outboxeventfailed',
  'how-to/alerts/lane-blocked': 'how-to/alerts#outboxlaneblocked',
  'how-to/alerts/long-transaction': 'how-to/alerts#outboxlongtransaction',
  'how-to/alerts/metrics-missing': 'how-to/alerts#outboxmetricsmissing',
  'how-to/alerts/pending-too-old': 'how-to/alerts#outboxpendingtooold',
  'how-to/alerts/relay-not-finding': 'how-to/alerts#outboxrelaynotfinding',
  'how-to/alerts/retention-stalled': 'how-to/alerts#outboxretentionstalled',
  'how-to/background-handlers': 'topics/without-a-broker',
  'how-to/change-the-ordering': 'reference/ordering#change-the-mode',
  'how-to/choose-a-broker': 'reference/choose-a-broker',
  'how-to/citus': 'topics/citus',
  'how-to/cloudevents': 'reference/messages#cloudevents',
  'how-to/consume': 'manual/5-consume',
  'how-to/consume-with-the-inbox': 'topics/own-client#apply-an-event',
  'how-to/delete-events': 'topics/delete-events',
  'how-to/deploy': 'topics/run-a-relay',
  'how-to/erase-a-person': 'topics/delete-events#erase-a-person',
  'how-to/install': 'index#install',
  'how-to/limit-the-rate': 'topics/scale#limit-the-rate',
  'how-to/logs': 'topics/logs-metrics-traces#logs',
  'how-to/many-outboxes': 'topics/beyond-one-server',
  'how-to/migrate': 'topics/move-from-another-tool',
  'how-to/migrate-from-a-hand-written-outbox': 'topics/move-from-another-tool#from-an-outbox-table-yours-or-debeziums',
  'how-to/migrate-from-debezium': 'topics/move-from-another-tool#from-an-outbox-table-yours-or-debeziums',
  'how-to/migrate-from-graphile-worker': 'topics/move-from-another-tool#from-pg-boss-or-graphile-worker',
  'how-to/migrate-from-pg-boss': 'topics/move-from-another-tool#from-pg-boss-or-graphile-worker',
  'how-to/monitoring': 'topics/logs-metrics-traces',
  'how-to/move-from-another-tool': 'topics/move-from-another-tool',
  'how-to/operate-failed-events': 'how-to/alerts#outboxeventfailed',
  'how-to/other-producers': 'topics/other-producers',
  'how-to/process-once': 'topics/own-client#apply-an-event',
  'how-to/production-checklist': 'manual/7-go-to-production',
  'how-to/prove-order': 'manual/8-when-something-is-wrong#an-event-is-missing',
  'how-to/publish': 'manual/4-publish',
  'how-to/publish-from-any-language': 'topics/run-a-relay#as-a-container',
  'how-to/recover': 'topics/recipes',
  'how-to/run-the-relay-as-a-process': 'topics/run-a-relay',
  'how-to/scale': 'topics/scale',
  'how-to/schedule-events': 'manual/4-publish#publish-later',
  'how-to/serialise-writes': 'reference/ordering#serialise-the-writers-of-a-key',
  'how-to/several-groups': 'topics/run-a-relay#publish-to-several-brokers',
  'how-to/several-servers': 'topics/beyond-one-server#shards',
  'how-to/share-the-dashboard': 'topics/dashboard#share-it',
  'how-to/strict-order': 'manual/2-how-it-works#keep-strict-order',
  'how-to/telemetry': 'topics/logs-metrics-traces',
  'how-to/tenants-and-shards': 'topics/beyond-one-server',
  'how-to/test-your-own-code': 'manual/5-consume#test-your-code',
  'how-to/upgrade': 'topics/upgrade',
  'how-to/use-nestjs': 'topics/nestjs',
  'how-to/use-the-dashboard': 'topics/dashboard',
  'how-to/use-your-database-library': 'manual/6-your-database-library',
  'how-to/webhooks': 'topics/webhooks',
  'how-to/where-is-my-event': 'reference/why-verify-repair',
  'how-to/write-your-own-adapter': 'reference/conformance',
  'how-to/your-migration-tool': 'manual/6-your-database-library#create-and-migrate-the-tables',
  'reference/brokers': 'contributing/brokers',
  'reference/core': 'manual/4-publish',
  'reference/older-releases': 'topics/upgrade#upgrade-inorder',
  'reference/verdict': 'reference/states#the-verdict',
  'reference/why': 'reference/states#states-of-an-event',
  'reference/your-functions': 'contributing/your-functions',
  'tutorial/first-event': 'manual/1-tutorial',
}

/**
 * Writes a page at each old address that redirects to the new one. A static site has no other redirects. The script keeps the
 * anchor of the old address, because most headings have moved with their page.
 */
export async function writeMovedPages(outDir: string): Promise<void> {
  for (const [from, to] of Object.entries(movedPages)) {
    const file = join(outDir, `${from}.html`)
    const link = `${'../'.repeat(from.split('/').length - 1)}${to.replace(/^index/, '')}`
    const script = `<script>if (location.hash) location.replace('${link.replace(/#.*/, '')}' + location.hash)</script>`
    await mkdir(dirname(file), { recursive: true })
    await writeFile(
      file,
      `<!doctype html><meta charset="utf-8">${script}<meta http-equiv="refresh" content="0; url=${link}"><title>Moved</title><a href="${link}">This page has moved.</a>\n`,
    )
  }
}

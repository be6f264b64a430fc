import { fromPg } from '@inorder/core'
import { createDashboard } from '../../../packages/dashboard/src/index.ts'
import { onTestFinished } from 'vitest'
import { backfillEnds } from '../../../packages/cli/test/backfill-ends.ts'
import { objects } from '../../../packages/cli/test/terminal.ts'

/** An outbox and the inbox of billing, with the command line and a dashboard on that inbox. */
export async function watchedInbox(usedIds = 0) {
  const ends = await backfillEnds(usedIds)
  const inbox = { client: fromPg(ends.billing.pool), schema: 'inbox_billing' }
  const dashboard = createDashboard({ ...inbox, authorize: () => 'jane' })
  onTestFinished(() => dashboard.close())
  const html = async (path: string, init?: RequestInit): Promise<string> =>
    (await dashboard.fetch(new Request(`http://localhost/${path}`, init))).text()
  const text = (page: string): string =>
    page
      .replaceAll(/<\/(td|p|h\d|li)>|<br>/g, ' ')
      .replaceAll(/<[^>]*>/g, '')
      .replaceAll('&#39;', "'")
      .replaceAll(/\s+/g, ' ')
  return {
    ...ends,
    inbox,
    dashboard,
    html,
    page: async (path: string): Promise<string> => text(await html(path)),
    press: async (form: string): Promise<string> =>
      text(await html('action', { method: 'POST', headers: { 'sec-fetch-site': 'same-origin' }, body: form })),
    json: async (...words: string[]): Promise<Record<string, unknown>[]> => objects(await ends.cli(...words, '--json')),
  }
}

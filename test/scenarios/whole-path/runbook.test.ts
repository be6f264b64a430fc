import { available, createDisposal } from '@inorder/harness'
import { expect, onTestFinished, test } from 'vitest'
import { printedPage, shownOutput } from '../../docs/printed-page.ts'
import { deployBug } from './incidents.ts'
import { eventually, openPath } from './path-fixture.ts'

const incident = printedPage('docs/how-to/alerts.md').section('One incident, from the alert to the requeue')

test.skipIf(!available('redis', { own: true }))('the incident of the runbook goes as the page shows', async () => {
  const disposal = createDisposal()
  onTestFinished(() => disposal.run())
  const path = await openPath(disposal, { backoffMinMs: 1, backoffMaxMs: 1 })
  const deployFix = deployBug(path)
  for (const key of ['7', '8']) {
    const [eventId = ''] = await path.order(key)
    await eventually(async () =>
      expect(await path.consumer.operator({ actor: 'jane' }).why({ eventId })).toMatchObject({ state: 'held' }),
    )
  }
  deployFix()

  const outputs = incident.blocks('text')
  expect(incident.blocks('sh')).toHaveLength(outputs.length)
  for (const [step, line] of incident.blocks('sh').entries()) {
    const run = async (): Promise<void> => {
      const { stdout, stderr } = await path.paste(line.replace('npx @inorder/cli', 'inorder --yes'))
      expect(stderr + stdout).toMatch(shownOutput(outputs[step] ?? ''))
    }
    await (line.includes('requeue') ? run() : eventually(run))
  }
  for (const key of ['7', '8']) expect(await path.effectsOf(key)).toEqual(['order.paid', 'order.shipped'])
})

import { expect, it } from 'vitest'
import type { Publisher } from '../../../src/index.ts'
import { askPublishers } from '../../../src/operate/doctor/ask-publishers.ts'
import { testPublisher } from '../../support/test-publisher.ts'

const what = 'amqp://app:TestOnly@rabbit refused x-amz-security-token:TestOnly'

it.each<[string, Partial<Publisher>]>([
  ['an error', { connect: () => Promise.reject(new Error(what)) }],
  [
    'a finding',
    { check: () => Promise.resolve({ ok: false, findings: [{ severity: 'error', what, fix: 'Log in' }] }) },
  ],
])('the doctor removes the secrets from %s of a publisher', async (_, changes) => {
  const findings = await askPublishers([testPublisher(() => ({ acknowledged: 0 }), changes)], 10_000)
  expect(findings[0]?.what).toContain('amqp://***@rabbit refused x-amz-security-token:***')
  expect(JSON.stringify(findings)).not.toContain('TestOnly')
})

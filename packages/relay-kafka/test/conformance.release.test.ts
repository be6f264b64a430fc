import { describe } from 'vitest'
import { conformanceSuites } from './conformance-suites.ts'

describe('kafkaPublisher keeps the publish contract', () =>
  conformanceSuites([
    ['without an idempotent producer', 'kafkajs', { idempotent: false }],
    ['with CloudEvents', 'kafkajs', { cloudEvents: { source: '/shop' } }],
    ['over @platformatic/kafka without an idempotent producer', 'platformatic', { idempotent: false }],
  ]))

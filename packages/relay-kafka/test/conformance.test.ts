import { describe } from 'vitest'
import { conformanceSuites } from './conformance-suites.ts'

describe('kafkaPublisher keeps the publish contract', () =>
  conformanceSuites([
    ['with an idempotent producer', 'kafkajs', {}],
    ['over @platformatic/kafka', 'platformatic', {}],
  ]))

import { startElasticMq } from '@inorder/harness'
import { describe } from 'vitest'
import { conformanceSuites } from './conformance-suites.ts'

// fauxqs cannot run these suites, because it refuses characters above U+FFFF in a body, which SQS accepts.
describe('on ElasticMQ', () =>
  conformanceSuites(startElasticMq, [
    ['a structured body', { format: 'structured', binary: 'base64' }],
    ['CloudEvents', { cloudEvents: { source: '/shop' } }],
  ]))

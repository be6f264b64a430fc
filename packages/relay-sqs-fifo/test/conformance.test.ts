import { startElasticMq, startFauxqs } from '@inorder/harness'
import { describe } from 'vitest'
import { conformanceSuites } from './conformance-suites.ts'

describe.each([
  ['ElasticMQ', startElasticMq],
  ['fauxqs', startFauxqs],
])('on %s', (_, start) => conformanceSuites(start, [['attributes', { format: 'attributes', binary: 'base64' }]]))

import { expect, it } from 'vitest'
import { explainConnection } from '../../../src/postgres/connection/connection-errors.ts'

it.for([
  ['CERT_HAS_EXPIRED', 'Check the dates and the host names'],
  ['ERR_TLS_CERT_ALTNAME_INVALID', 'Check the dates and the host names'],
  ['UNABLE_TO_VERIFY_LEAF_SIGNATURE', 'Add sslrootcert=FILE'],
] as const)('the advice for %s is: %s', ([code, advice]) => {
  const explained = explainConnection(Object.assign(new Error('refused'), { code }), { during: 'login' })
  expect(explained).toMatchObject({ code: 'OPTIONS_INVALID', message: expect.stringContaining(advice) as string })
})

import { describe, expect, test } from 'vitest'
import { explainError } from '../src/explain-error.ts'

const error = (message: string, code: string, cause?: Error): Error =>
  Object.assign(new Error(message, { cause }), { code })

describe('an error of the command line', () => {
  test('of the server exits as its cause says, and keeps its message', () => {
    const ends = ['OPTIONS_INVALID', 'SCHEMA_DENIED'].map((code) =>
      explainError(error('Refused. Do this.', '42501', error('Do this.', code))),
    )
    expect(ends).toEqual([2, 1].map((exitCode) => ({ message: 'Refused. Do this.', exitCode })))
  })

  test('names the flag that raises a timeout', () => {
    expect(explainError(error('It took too long.', 'STATEMENT_TIMEOUT')).message).toContain('--statement-timeout')
  })

  test('names the primary when a replica refuses a write', () => {
    const cause = error('cannot execute SELECT FOR UPDATE in a read-only transaction', '25006')
    expect(explainError(error('Cannot reach the database', 'DATABASE_UNREACHABLE', cause))).toEqual({
      message: 'This server accepts no writes: it is a replica, or read-only. Use the address of the primary.',
      exitCode: 3,
    })
  })

  test('exits with 2 for a wrong option, 3 for a lost connection, and 1 for any other error', () => {
    const codes = ['OPTIONS_INVALID', 'ECONNREFUSED', 'DATABASE_UNREACHABLE', '23505'].map(
      (code) => explainError(error('x', code)).exitCode,
    )
    expect(codes).toEqual([2, 3, 3, 1])
  })
})

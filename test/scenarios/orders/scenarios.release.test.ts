import { startProgram } from '@inorder/harness'
import { describe, expect, test } from 'vitest'
import { program, testScenarios } from './test-scenarios.ts'

testScenarios('outages')

describe('npm run nightly -- orders', () => {
  test.each([[[]], [['nonsense']], [['broker-down', '--broker', 'nonsense']], [['all', '--nonsense']]])(
    'with %j lists the scenarios, and runs none',
    async (args) => {
      const end = await startProgram(program, args).end
      expect(end.how).toBe(2)
      expect(end.stderr).toContain('npm run nightly -- orders NAME')
      expect(end.stdout).toBe('')
    },
  )
})

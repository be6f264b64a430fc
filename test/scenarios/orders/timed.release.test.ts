import { testScenarios } from './test-scenarios.ts'

// These scenarios measure latencies and waits, so vitest.config.ts runs this file last and alone.
testScenarios('timed')

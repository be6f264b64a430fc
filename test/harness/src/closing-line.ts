import type { Reporter } from 'vitest/node'
import { closingText, type Tally } from '../../../tools/closing-text.mjs'

/**
 * Ends a run with the closing line and the right exit code. A failure outside any test (an uncaught error, a file that
 * does not load, a global setup that throws) counts as one failed, and so does a run without a test.
 */
// eslint-disable-next-line import/no-default-export -- Vitest loads the default export of a file that --reporter names.
export default function closingLine(): Reporter {
  const tally: Tally = { passed: 0, failed: 0, skipped: 0 }
  let finished = false
  return {
    onInit() {
      // The exit event is the last moment: vitest prints its own summary after onTestRunEnd.
      process.once('exit', (code) => {
        if (tally.failed === 0 && (code !== 0 || !finished || tally.passed === 0)) {
          tally.failed = 1
          console.error(
            `The run counts as one failure, because ${finished && tally.passed === 0 ? 'no test has passed' : 'it did not end normally'}.`,
          )
        }
        if (tally.failed > 0) process.exitCode = code === 0 ? 1 : code
        console.log(closingText(tally))
      })
    },
    onTestRunEnd(modules, unhandledErrors) {
      finished = true
      Object.assign(tally, { passed: 0, failed: unhandledErrors.length, skipped: 0 })
      for (const module of modules) {
        tally.failed += module.errors().length
        for (const suite of module.children.allSuites()) tally.failed += suite.errors().length
        for (const test of module.children.allTests()) {
          const { state } = test.result()
          tally[state === 'pending' ? 'skipped' : state]++
        }
      }
    },
  }
}

import { writeFileSync } from 'node:fs'
import { stripVTControlCharacters } from 'node:util'
import type { Reporter, SerializedError } from 'vitest/node'
import { progressLines } from '../harness/src/progress-lines.ts'
import { type Failure, showsOnlyTexts } from './excuse.ts'

export interface FailedTest extends Failure {
  readonly file: string
  readonly message: string
}

export interface RunReport {
  readonly passed: number
  readonly files: readonly string[]
  readonly failures: readonly FailedTest[]
}

function textOf(errors: readonly SerializedError[]): string {
  const texts = errors.map(({ message, diff }) => (typeof diff === 'string' ? `${message}\n${diff}` : message))
  return stripVTControlCharacters(texts.join('\n'))
}

/**
 * Shows progress, and writes a `RunReport` to report.json. Vitest's own report leaves out the values that differ. The flag
 * `--reporter` takes a file whose default export it calls with `new`.
 */
export default function FailureReporter(): Reporter {
  const progress = progressLines()
  return {
    ...progress,
    async onTestRunEnd(modules, unhandled, reason) {
      await progress.onTestRunEnd?.(modules, unhandled, reason)
      const failures = modules.flatMap((module): FailedTest[] => {
        const { relativeModuleId: file, children } = module
        const outsideTests = [module, ...children.allSuites()].flatMap((each) => each.errors())
        const ofTests = [...children.allTests('failed')].map((test) => {
          const message = textOf(test.result().errors ?? [])
          return { file, name: `${file}: ${test.fullName}`, message, mayBeWording: showsOnlyTexts(message) }
        })
        return outsideTests.length === 0 ? ofTests : [{ file, name: file, message: textOf(outsideTests) }, ...ofTests]
      })
      const report: RunReport = {
        passed: modules.flatMap(({ children }) => [...children.allTests('passed')]).length,
        files: modules.map(({ relativeModuleId }) => relativeModuleId),
        failures,
      }
      writeFileSync('report.json', JSON.stringify(report))
    },
  }
}

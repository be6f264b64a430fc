import type { Reporter } from 'vitest/node'

/** The pause between two lines is a tenth of the time so far, so that a run of an hour does not fill the screen. */
const pauseMs = (elapsedMs: number): number => Math.min(Math.max(5000, elapsedMs / 10), 60_000)

/** Shows from its first seconds that a run is moving, and says at its end why tests were skipped. */
export function progressLines(): Reporter {
  let counts = { allFiles: 0, files: 0, passed: 0, failed: 0 }
  let timer: NodeJS.Timeout | undefined
  const missingServers = new Set<string>()

  function printLater(began: number): void {
    timer = setTimeout(
      () => {
        const { allFiles, files, passed, failed } = counts
        const seconds = Math.round((performance.now() - began) / 1000)
        console.log(
          `After ${seconds} s, ${files} of ${allFiles} files are done, with ${passed} passed and ${failed} failed tests.`,
        )
        printLater(began)
      },
      pauseMs(performance.now() - began),
    ).unref()
  }

  return {
    onTestRunStart({ length }) {
      counts = { allFiles: length, files: 0, passed: 0, failed: 0 }
      console.log(`Running ${length} test ${length === 1 ? 'file' : 'files'} …`)
      printLater(performance.now())
    },
    onTestCaseResult(test) {
      const { state } = test.result()
      if (state === 'passed' || state === 'failed') counts[state]++
    },
    onTestModuleEnd(module) {
      counts.files++
      counts.failed += module.errors().length
      // Vitest shows errors only at the end, which in the release run can be many minutes away.
      const [test] = module.children.allTests('failed')
      const error = test?.result().errors?.[0] ?? module.errors()[0]
      if (error !== undefined && process.env.INORDER_RELEASE_RUN !== undefined)
        console.log(`The first error of ${module.moduleId}: ${error.message.slice(0, 1000)}`)
    },
    // The logs of skipped tests are hidden, but their reason says which server to install.
    onUserConsoleLog({ content }) {
      for (const line of content.match(/^SKIPPED, .*/gm) ?? []) missingServers.add(line)
    },
    onTestRunEnd() {
      clearTimeout(timer)
      for (const line of missingServers) console.log(line)
    },
  }
}

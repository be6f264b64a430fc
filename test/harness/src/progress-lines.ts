import type { Reporter } from 'vitest/node'

const mostLines = 20

/** Shows that a long run is moving, and why tests are skipped, in a number of lines that does not grow with the number of test files. */
export function progressLines(): Reporter {
  const files = { all: 0, ended: 0, failed: 0 }
  const missingServers = new Set<string>()
  return {
    // The logs of skipped tests are hidden, but their reason says which server to install.
    onUserConsoleLog({ content }) {
      for (const line of content.match(/^SKIPPED, .*/gm) ?? []) missingServers.add(line)
    },
    onTestRunEnd() {
      for (const line of missingServers) console.log(line)
    },
    onTestRunStart(specifications) {
      Object.assign(files, { all: specifications.length, ended: 0, failed: 0 })
    },
    onTestModuleEnd(module) {
      files.ended++
      if (!module.ok()) files.failed++
      // Vitest shows errors only at the end, which in the release run can be more than an hour away.
      const [test] = module.children.allTests('failed')
      const error = test?.result().errors?.[0] ?? module.errors()[0]
      if (error !== undefined && process.env.INORDER_RELEASE_RUN !== undefined)
        console.log(`The first error of ${module.moduleId}: ${error.message.slice(0, 1000)}`)
      if (files.ended % Math.ceil(files.all / mostLines) !== 0) return
      const outcome = files.failed === 0 ? 'without a failure' : `and ${files.failed} failed`
      console.log(`${files.ended} of ${files.all} test files have run, ${outcome}.`)
    },
  }
}

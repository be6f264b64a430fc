// Runs the check that the argument names. These are the checks that we wrote ourselves; package.json calls other tools directly.
// Each check resolves with its faults as text, or with an empty text.
import { root } from './run-tool.mjs'

const checks = {
  api: async () => (await import('./api-report.mjs')).checkApi(),
  links: async () => (await import('./link-checks.mjs')).checkLinks(root),
  lockfile: async () => (await import('./text-checks.mjs')).checkLockFile(root),
  packages: async () => (await import('./package-checks.mjs')).checkPackages(console.log),
  paths: async () => (await import('./text-checks.mjs')).checkMachinePaths(root),
}

const faults = await checks[process.argv[2]]()
if (faults !== '') {
  console.error(faults)
  process.exitCode = 1
}

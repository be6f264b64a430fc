import type { Reporter, TestModule } from 'vitest/node'

/** Prints the files that took longest, with their imports and servers. SLOWEST_FILES sets how many; the default is none. */
export function slowestFiles(): Reporter {
  const began = new Map<string, number>()
  const files: { name: string; seconds: number }[] = []
  const nameOf = ({ project, relativeModuleId }: TestModule): string => `${relativeModuleId} (${project.name})`
  return {
    onTestModuleQueued(module) {
      began.set(nameOf(module), performance.now())
    },
    onTestModuleEnd(module) {
      const name = nameOf(module)
      files.push({ name, seconds: (performance.now() - (began.get(name) ?? performance.now())) / 1000 })
    },
    onTestRunEnd() {
      const ended = files.splice(0).sort((a, b) => b.seconds - a.seconds)
      const slowest = ended.slice(0, Number(process.env.SLOWEST_FILES ?? 0))
      if (slowest.length === 0) return
      console.log('The slowest files:')
      for (const { name, seconds } of slowest) console.log(`${seconds.toFixed(1).padStart(7)} s  ${name}`)
    },
  }
}

import { execFileSync } from 'node:child_process'
import { programOnPath } from './program-on-path.ts'

const needs = {
  java: {
    name: 'Java',
    oldest: '25',
    howToGet: 'Get it from https://adoptium.net, or with: micromamba create -p DIR -c conda-forge openjdk=25',
  },
  mvn: { name: 'Maven', oldest: '3.10', howToGet: 'Unpack it from https://maven.apache.org/download.cgi' },
}

export type JavaProgram = keyof typeof needs

/** Says what to do if this output of `--version` shows an older release than the tests need. A missing program has no output. */
export function versionProblem(program: JavaProgram, output: string): string | undefined {
  const { name, oldest, howToGet } = needs[program]
  const [, version] = /^(?:openjdk|java|.*Apache Maven) (\d[\d.]*)/m.exec(output) ?? []
  if (version !== undefined && version.localeCompare(oldest, 'en', { numeric: true }) >= 0) return undefined
  const found = version === undefined ? `no such ${program} is on the PATH` : `${program} has version ${version}`
  return `Kafka and ElasticMQ need ${name} ${oldest} or newer, but ${found}. ${howToGet}\nThen put its folder bin first on the PATH.`
}

function problemOf(program: JavaProgram): string | undefined {
  try {
    return versionProblem(
      program,
      execFileSync(program, ['--version'], { encoding: 'utf8', stdio: 'pipe', timeout: 60_000 }),
    )
  } catch {
    // The program is missing, or it is Java 8, which does not know that option.
    return versionProblem(program, '')
  }
}

const checked = new Map<JavaProgram, string | undefined>()

/** Returns the path of a program. @throws Error that says how to get it, if it is missing or too old. */
export function javaProgram(program: JavaProgram = 'java'): string {
  const problem = checked.getOrInsertComputed(program, problemOf)
  if (problem !== undefined) throw new Error(problem)
  return programOnPath(program) ?? program
}

// `.ci/run` calls this file, so that the advice comes before the tests.
if (import.meta.main) for (const problem of [problemOf('java'), problemOf('mvn')]) if (problem) console.error(problem)

import { splitGolden } from '../../packages/cli/test/golden-file.ts'
import type { Failure } from './excuse.ts'

export interface GoldenDifference extends Failure {
  readonly message: string
}

/**
 * Compares a golden file of the command line with what today's sources print. The exit codes, each value in the JSON and the wording
 * are separate differences, so that an exception for one of them excuses no other.
 */
export function goldenDifferences(file: string, releasedFile: string, todaysFile: string): GoldenDifference[] {
  const [released, today] = [splitGolden(releasedFile), splitGolden(todaysFile)]
  const [releasedLines, todaysLines] = [released.wording.split('\n'), today.wording.split('\n')]
  const firstChange = [...releasedLines, undefined].findIndex((line, index) => line !== todaysLines[index])
  return [
    ...changes(released.exitCodes.join('; '), today.exitCodes.join('; '), `${file}: exit codes`),
    ...changes(released.json, today.json, `${file}: JSON `),
    ...changes(releasedLines[firstChange], todaysLines[firstChange], `${file}: wording`).map((change) => ({
      ...change,
      mayBeWording: true,
    })),
  ]
}

/** A new field of an object is no change, but a new item of a list is one. */
function changes(released: unknown, today: unknown, name: string): GoldenDifference[] {
  if (Array.isArray(released) && Array.isArray(today) && released.length === today.length)
    return released.flatMap((item, index) => changes(item, today[index], `${name}[${index}]`))
  if (isObject(released) && isObject(today))
    return Object.keys(released).flatMap((field) => changes(released[field], today[field], `${name}.${field}`))
  if (released === today) return []
  const shown = (value: unknown): string => (value === undefined ? 'nothing' : JSON.stringify(value))
  return [
    { name: name.trimEnd(), message: `The release has ${shown(released)}, and today's sources have ${shown(today)}.` },
  ]
}

function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

import { CliError, exitCodes, type Io } from './io.ts'

const reference = /(?<!\\)\$\{(\w+)(?::-((?:\$\{[^{}]*\}|[^{}])*))?\}/g

// In a circle, the value of a line depends on the line that asks for it, so each reference is computed anew. A few lines can then
// double the work again and again. The steps and the bytes are a budget for the whole file, and the depth protects the stack.
const mostSteps = 1_000_000
const mostMebibytes = 64
const mostDepth = 1000

export interface Assignment {
  readonly name: string
  readonly value: string
  /** In single quotes, a reference stays as it is. */
  readonly isLiteral: boolean
}

interface Line<Setting = Assignment> {
  readonly setting: Setting
  /** This has the nearest line above for the line's own name and for each name that it refers to, so that no step searches the file. */
  readonly above: ReadonlyMap<string, Line | undefined>
}

/**
 * Yields each setting with its references replaced. A reference takes the value of the nearest line above, or else of the last line
 * below, or else of the shell. Without any, it stays as typed.
 *
 * @throws CliError when the file exceeds its budget.
 */
export function* expandReferences<Setting extends Assignment>(
  file: string,
  settings: readonly Setting[],
  env: Io['env'],
): Generator<Setting> {
  const { lines, last } = linked(settings)
  // A reference leaves out the lines that are being expanded, which ends a circle.
  const open = new Set<Line>()
  let [steps, bytes] = [0, 0]

  function refuse(excess: string): never {
    const name = [...open][0]?.setting.name ?? ''
    throw new CliError(
      `Cannot expand ${name} in ${file}, because the references of the file ${excess}. Write the value of ${name} without references.`,
      exitCodes.usage,
    )
  }

  function countStep(): void {
    if (++steps > mostSteps) refuse(`take more than ${mostSteps.toLocaleString('en')} steps`)
  }

  function counted(text: string): string {
    bytes += Buffer.byteLength(text)
    if (bytes > mostMebibytes * 2 ** 20) refuse(`read and insert more than ${mostMebibytes} MiB`)
    return text
  }

  function nearestClosed(first: Line | undefined): Line | undefined {
    let line = first
    for (; line !== undefined && open.has(line); line = line.above.get(line.setting.name)) countStep()
    return line
  }

  function expand(line: Line, text: string, depth: number): string {
    if (depth > mostDepth) refuse(`are nested more than ${mostDepth.toLocaleString('en')} levels deep`)
    return (depth === 0 ? text : counted(text)).replaceAll(reference, (typed, name: string, fallback?: string) => {
      countStep()
      const source = nearestClosed(line.above.get(name)) ?? nearestClosed(last.get(name))
      const ofShell = source === undefined && Object.hasOwn(env, name) ? env[name] : undefined
      const value = source === undefined ? ofShell : valueOf(source, depth + 1)
      return counted(
        fallback !== undefined && (value ?? '') === '' ? expand(line, fallback, depth + 1) : (value ?? typed),
      )
    })
  }

  function valueOf(line: Line, depth: number): string {
    if (line.setting.isLiteral) return line.setting.value
    open.add(line)
    const value = expand(line, line.setting.value, depth)
    open.delete(line)
    return value
  }

  for (const line of lines) yield { ...line.setting, value: valueOf(line, 0) }
}

function linked<Setting extends Assignment>(
  settings: readonly Setting[],
): { lines: Line<Setting>[]; last: ReadonlyMap<string, Line> } {
  const last = new Map<string, Line>()
  const lines = settings.map((setting) => {
    const names = new Set(setting.value.match(/(?<=\$\{)\w+/g)).add(setting.name)
    const line = { setting, above: new Map([...names].map((name) => [name, last.get(name)])) }
    last.set(setting.name, line)
    return line
  })
  return { lines, last }
}

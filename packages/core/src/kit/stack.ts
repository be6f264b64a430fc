import { withCauses } from './reason-of.ts'
import { printable } from './wording.ts'

const mostFrames = 30
const mostCharacters = 500

/**
 * The folder of core, as stacks name it. This code is either in its source file, or in a chunk that the build has named. A user's bundle has
 * no such folder, and `import.meta` does not exist in CommonJS.
 */
const ownFolder =
  /([^\s(]+[\\/](?:src|dist)[\\/])(?:kit[\\/]stack\.ts|chunks[\\/]inorder-\w+\.js):/.exec(
    new Error().stack ?? '',
  )?.[1] ?? '@inorder'

/**
 * Where an error and its causes were thrown, the innermost first, as lines that begin with `    at `. Empty if none has a stack.
 * It leaves out Node.js, Inorder, and the message, which may quote a payload.
 */
export function stackOf(error: unknown): string {
  const frames = new Set(withCauses(error).reverse().flatMap(framesOf))
  return [...frames].slice(0, mostFrames).join('\n')
}

function framesOf(error: unknown): string[] {
  try {
    const { stack, message } = error as Error
    if (typeof stack !== 'string') return []
    const lines = stack.replace(message, '').split('\n')
    return lines
      .filter((line) => line.startsWith('    at ') && !/[ (]node:/.test(line) && !line.includes(ownFolder))
      .map((line) => line.slice(0, mostCharacters).toWellFormed().replaceAll('\0', '\uFFFD'))
      .map(printable)
  } catch {
    return []
  }
}

/** In `failures.error` the stack follows the text. So an erase of every release removes it, and no table needs a new column. */
export const stackSeparator = '\n\nStack:\n'

export function splitStack(stored: string): { readonly error: string; readonly stack?: string } {
  const at = stored.lastIndexOf(`${stackSeparator}    at `)
  return at < 0 ? { error: stored } : { error: stored.slice(0, at), stack: stored.slice(at + stackSeparator.length) }
}

import { existsSync } from 'node:fs'

if (existsSync('.env')) process.loadEnvFile('.env')

/** @throws Error with the fix when the variable is not set. */
export function setting(name: string): string {
  const value = process.env[name]
  if (value !== undefined && value !== '') return value
  throw new Error(`${name} is not set. Copy .env.example to .env, and write your addresses into it.`)
}

/**
 * The result of a first request to a server.
 *
 * @throws Error that names the setting to check when it fails.
 */
export async function firstUse<T>(name: string, use: Promise<T> | T): Promise<T> {
  try {
    return await use
  } catch (error) {
    const problem = oneLine(error).replace(/\.+$/, '')
    throw new Error(`${name}: ${problem}. Start or create what is missing, or correct ${name}.`, { cause: error })
  }
}

/** What to tell the person who started this. */
export function oneLine(error: unknown): string {
  // A name with several addresses fails once for each of them, and the error has no text itself.
  if (error instanceof AggregateError) return oneLine(error.errors[0])
  return (error instanceof Error ? error.message : String(error)).replaceAll(/\s*\n\s*/g, ' ')
}

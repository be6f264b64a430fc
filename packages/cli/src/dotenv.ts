import { readFile } from 'node:fs/promises'
import { resolve } from 'node:path'
import { CliError, exitCodes, type Io } from './io.ts'
import { messageOf } from './message-of.ts'

/** `NAME=value` with an optional comment, where a value in quotes may have several lines; or any other line. */
const entry =
  /^[^\S\n]*(?:export +)?([\w.-]+)[^\S\n]*=(?:[^\S\n]*(?:"([^"]*)"|'([^']*)'|(?!["'\s])(.*?)))??(?:[^\S\n]+#.*)?[^\S\n]*$|^.+$/gm

/** Sets the variables of a file, also for the configuration. They replace those of the shell: the user named this file. */
export async function loadDotenv(file: string, { cwd, env }: Io): Promise<void> {
  const bytes = await readFile(resolve(cwd, file)).catch((error: unknown) => {
    // In the resolved path an address would not be recognised.
    throw new CliError(
      `Cannot read the file of --dotenv: ${messageOf(error).replace(/'.*/, () => `'${file}'`)}`,
      exitCodes.usage,
    )
  })
  const variables = variablesOf(file, textOf(bytes))
  const otherAddress = 'DATABASE_URL' in variables ? { INORDER_DATABASE_URL: '' } : {}
  Object.assign(env, otherAddress, variables)
}

/** Windows PowerShell writes UTF-16. The decoder removes a byte order mark. */
function textOf(bytes: Buffer): string {
  const encodings: Readonly<Record<string, string>> = { fffe: 'utf-16le', feff: 'utf-16be' }
  return new TextDecoder(encodings[bytes.toString('hex', 0, 2)]).decode(bytes).replaceAll(/\r\n?/g, '\n')
}

/** Node's `parseEnv` skips a line that it cannot read, and ends a password at `#`. */
function variablesOf(file: string, text: string): Record<string, string> {
  const variables: Record<string, string> = {}
  for (const { 0: line, 1: name, 2: double, 3: single, 4: bare, index } of text.matchAll(entry)) {
    // The line is not shown, because it may have a password.
    const refusal = (problem: string): CliError =>
      new CliError(`Line ${text.slice(0, index).split('\n').length} of ${file} ${problem}`, exitCodes.usage)
    const value = double ?? single ?? bare ?? ''
    // In a comment, another encoding does no harm.
    if (value.includes('\uFFFD')) throw refusal('is not UTF-8 or UTF-16. Save the file as UTF-8.')
    if (name !== undefined) variables[name] = value
    else if (!/^\s*(#|$)/.test(line)) throw refusal('cannot be read. Write NAME=value, and close every quote.')
  }
  return variables
}

import { readFile } from 'node:fs/promises'
import { resolve } from 'node:path'
import { CliError, exitCodes, type Io } from './io.ts'
import { messageOf } from './message-of.ts'

// Applications read this file with the package dotenv. We cannot use that package, because it ends an unquoted password at `#`, and
// its companion dotenv-expand cuts `pa$word` to `pa`.

const space = '[^\\S\\n]'
/** The forms of a value, of which the first that fits counts. */
const forms = [
  // A value in quotes may have several lines. A backslash protects a quote only if the value could not end there.
  /(?<quoted>"[^"]*"|'[^']*'|"(?:\\"|[^"])*"|'(?:\\'|[^'])*'|`\w+:\/\/[^`\n]*`|`[^`]*\n[^`=#\n]*`)(?:#.*)?/,
  // Backticks count as quotes only around an address or several lines, because a password may have them.
  /(?<bare>(?!["'\s]).*?)/,
  // Text follows the closing quote, or there is no closing quote.
  /(?<loose>["'][^#\n]*?)(?:#.*)?/,
].map(({ source }) => source)
/** Matches `NAME=value` or `NAME: value` with an optional comment, or else any other line. */
const entry = new RegExp(
  `^${space}*(?:export${space}+)?(?<name>[\\w.-]+)(?:${space}*=|:(?=${space}))(?:${space}*(?:${forms.join('|')}))??(?:${space}+#.*)?${space}*$|^.+$`,
  'gm',
)
/** Without such a line, a command would silently use the database or the schema that the shell names. */
const setsOurVariable = /^\s*(export\s+|set\s+|\$env:)?(DATABASE_URL|INORDER_\w+)\b\s*[^\s#]/
const reference = /(?<!\\)\$\{(\w+)(?::-((?:\$\{[^{}]*\}|[^{}])*))?\}/g

interface Setting {
  readonly name: string
  readonly value: string
  /** In single quotes, a reference stays as it is. */
  readonly isLiteral: boolean
  /** Throws if the line sets a variable of Inorder. Other lines are the application's concern. */
  readonly refuse: (problem: string) => void
}

/** Sets the variables of a file, also for the configuration. They replace those of the shell: the user named this file. */
export async function loadDotenv(file: string, { cwd, env }: Pick<Io, 'cwd' | 'env'>): Promise<void> {
  const bytes = await readFile(resolve(cwd, file)).catch((error: unknown) => {
    // In the resolved path an address would not be recognised.
    throw new CliError(
      `Cannot read the file of --dotenv: ${messageOf(error).replace(/'.*/, () => `'${file}'`)}`,
      exitCodes.usage,
    )
  })
  const settings = settingsOf(file, textOf(bytes))
  const variables: Record<string, string> = {}
  for (const setting of settings) {
    const value = expanded(setting, settings, env)
    if (value.includes('\uFFFD')) setting.refuse('is not UTF-8 or UTF-16. Save the file as UTF-8.')
    variables[setting.name] = value
  }
  const otherAddress = 'DATABASE_URL' in variables ? { INORDER_DATABASE_URL: '' } : {}
  Object.assign(env, otherAddress, variables)
}

/** Windows PowerShell writes UTF-16. The decoder removes a byte order mark. */
function textOf(bytes: Buffer): string {
  const encodings: Readonly<Record<string, string>> = { fffe: 'utf-16le', feff: 'utf-16be' }
  return new TextDecoder(encodings[bytes.toString('hex', 0, 2)]).decode(bytes).replaceAll(/\r\n?/g, '\n')
}

function settingsOf(file: string, text: string): Setting[] {
  return [...text.matchAll(entry)].flatMap(({ 0: line, groups: { name, quoted, bare, loose } = {}, index }) => {
    function refuse(problem: string): void {
      // The line is not shown, because it may have a password.
      if (setsOurVariable.test(line))
        throw new CliError(`Line ${text.slice(0, index).split('\n').length} of ${file} ${problem}`, exitCodes.usage)
    }
    const typed = quoted ?? loose?.trimEnd() ?? ''
    const value = bare ?? typed.replace(/^(["'`])(.*)\1$/s, '$2')
    if (name === undefined || (loose !== undefined && value === typed))
      refuse('cannot be read. Write NAME=value, and close every quote.')
    return name === undefined ? [] : { name, value, isLiteral: typed.startsWith("'"), refuse }
  })
}

/** A reference takes the value of the nearest line above, or else of a line below, or else of the shell. Without any, it stays as typed. */
function expanded(setting: Setting, settings: readonly Setting[], env: Io['env']): string {
  const at = settings.indexOf(setting)
  // Each step leaves out its own line, which ends a circle of references.
  const otherLines = settings.toSpliced(at, 1)
  const expand = (text: string): string =>
    text.replaceAll(reference, (typed, name: string, fallback: string | undefined) => {
      const named = otherLines.filter((each) => each.name === name)
      const source = named.findLast((each) => settings.indexOf(each) < at) ?? named.at(-1)
      const ofShell = Object.hasOwn(env, name) ? env[name] : undefined
      const value = source === undefined ? ofShell : expanded(source, otherLines, env)
      return fallback !== undefined && (value ?? '') === '' ? expand(fallback) : (value ?? typed)
    })
  return setting.isLiteral ? setting.value : expand(setting.value)
}

import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { root } from '../run-tool.mjs'

/**
 * The names of all examples of a checkout, by default this one. Skips folders without a README: they have only the
 * node_modules of a deleted example.
 */
export function exampleNames(checkout: string = root): string[] {
  return readdirSync(join(checkout, 'examples'), { withFileTypes: true })
    .filter((entry) => existsSync(join(checkout, 'examples', entry.name, 'README.md')))
    .map(({ name }) => name)
}

export function exampleFolder(name: string): string {
  return join(root, 'examples', name)
}

/**
 * The variables in `.env.example` that an example needs with these arguments. A line that ends with an option, such as
 * `REDIS_URL=redis://localhost # --broker redis, the default`, counts only with that option. The default one also counts
 * without the option.
 */
export function variablesOf(folder: string, args: readonly string[] = []): string[] {
  return Object.keys(settingsOf(folder, args))
}

function settingsOf(folder: string, args: readonly string[]): Record<string, string> {
  const file = join(folder, '.env.example')
  if (!existsSync(file)) return {}
  const given = args.flatMap((arg) => arg.split('='))
  const lines = readFileSync(file, 'utf8').matchAll(/^([A-Z_]+)=(.*?)(?: # (--\S+) (\w+)(, the default)?)?$/gm)
  const settings = Array.from(lines, ([, name = '', value = '', option, choice, isDefault]) => {
    const at = option === undefined ? -1 : given.indexOf(option)
    const counts = option === undefined || (at === -1 ? isDefault !== undefined : given[at + 1] === choice)
    return counts ? [[name, value] as const] : []
  })
  return Object.fromEntries(settings.flat())
}

/** The commands of the first `sh` block of a README, without their comments. */
export function commandsOf(readme: string): string[] {
  return linesOfFirst('sh', readme)
    .map((line) => line.replace(/\s*(^|\s)#.*$/, '').trim())
    .filter((line) => line !== '')
}

/** The lines of the first `text` block of a README: the expected output. */
export function outputOf(readme: string): string[] {
  return linesOfFirst('text', readme)
}

function linesOfFirst(language: string, readme: string): string[] {
  const block = new RegExp(`^\`\`\`${language}\\n([\\s\\S]*?)^\`\`\`$`, 'm').exec(readme)?.[1] ?? ''
  return block.split('\n').filter((line) => line.trim() !== '')
}

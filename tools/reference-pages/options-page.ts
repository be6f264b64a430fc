import { fileURLToPath } from 'node:url'
import { type Described, described } from './described-options.ts'
import { type Option, readOptions } from './read-options.ts'

const root = fileURLToPath(new URL('../../', import.meta.url))

export function optionsOf({ file, interface: name, table }: Described): Option[] {
  return readOptions(`${root}${file}`, name, table)
}

/** The whole page. The same sources always give the same text. */
export function optionsPage(): string {
  return `# Options

\`npm run generate -- reference\` writes this page from the sources of the options. A test fails when the page and the sources
differ.

Inorder checks all options at creation, and reports all wrong values and unknown names in one error:
[OPTIONS_INVALID](errors.md#options_invalid).

${described.map((each) => `## ${each.title}\n\n${each.text}\n\n${optionsTable(optionsOf(each))}`).join('\n\n')}
`
}

function optionsTable(options: readonly Option[]): string {
  const rows = options.map(({ name, type, required, default: usual, meaning }) => [
    `\`${name}\``,
    `\`${type.replaceAll('|', '\\|')}\``,
    required ? 'required' : usual,
    unitOf(name),
    meaning.replaceAll('|', '\\|').replaceAll('<', '&lt;'),
  ])
  return [['Option', 'Type', 'Default', 'Unit', 'Meaning'], ['---', '---', '---', '---', '---'], ...rows]
    .map((cells) => `| ${cells.join(' | ')} |`)
    .join('\n')
}

/** Reads the unit from the name of an option. */
function unitOf(name: string): string {
  if (name.endsWith('Ms')) return 'ms'
  return name.endsWith('Bytes') ? 'bytes' : ''
}

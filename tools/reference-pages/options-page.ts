import { fileURLToPath } from 'node:url'
import { described } from './described-options.ts'
import { type Described, type Option, readOptions } from './read-options.ts'

const root = fileURLToPath(new URL('../../', import.meta.url))

export function optionsOf({ file, interface: name, table }: Described): Option[] {
  return readOptions(`${root}${file}`, name, table)
}

/** The whole page. The same sources always give the same text. */
export function optionsPage(): string {
  return `# Options

<!-- Written by npm run generate -- reference -->

Most programs need only [createOutbox](#createoutbox), [outbox.relay](#outboxrelay), [createConsumer](#createconsumer) and their broker. Defaults are in
parentheses. An unknown name or a wrong value is refused at creation.

${described.map(section).join('\n\n')}
`
}

function section(each: Described): string {
  const { title, text, usual = [] } = each
  const options = optionsOf(each)
  const lists = [
    options.filter(({ name }) => usual.includes(name)),
    options.filter(({ name }) => !usual.includes(name)),
  ].flatMap((list) => (list.length === 0 ? [] : list.map(line).join('\n')))
  return `## ${title}\n\n${text}\n\n${lists.join('\n\nLess often:\n\n')}`
}

/** Its comment, without the unit that its name has, and without a sentence that only repeats the default. */
function line({ name, type, required, default: usual, meaning }: Option): string {
  const text = meaning
    .replace(/,? in (ms|milliseconds)(?=[.:,])/, '')
    .replace(
      / Default:? (?!and |[^.]* (?:days|hour))(?:[^.,;:]|[.,](?=\w))+(?:\.(?!\w)|, (m)inimum)/,
      (_, least?: string) => (least ? ' Minimum' : ''),
    )
  const choices = /^(readonly \()?(\| )?'/.test(type) ? (type.match(/'[^']+'/g) ?? []) : []
  const unnamed = choices.some((choice) => !text.includes(choice.slice(1, -1)))
  const values = unnamed ? ` Values: ${choices.map((choice) => `\`${choice}\``).join(', ')}.` : ''
  const note = required ? 'required' : usual
  return `- \`${name}\`${note === '' ? '' : ` (${note})`}: ${text.replaceAll('<', '&lt;')}${values}`
}

// These functions decide whether a change breaks the docs of the latest release without telling users. They do no I/O.

/** A name that a reference page documents, such as an option, a flag, a column or the code of an error. */
interface DocumentedName {
  readonly heading: string
  readonly name: string
  /** The text in the column "Default", which is empty if the table has no such column. */
  readonly default: string
}

/** Lists the headings that are single words, such as commands and codes, and the names with which the rows of tables begin. */
export function documentedNames(page: string): DocumentedName[] {
  const names: DocumentedName[] = []
  let heading = ''
  let defaultColumn = -1
  for (const line of page.split('\n')) {
    const cells = line.split(/(?<!\\)\|/).map((cell) => cell.trim())
    const name = /^\| \[?`([^`]+?)(?: [<[][^`]*)?`/.exec(line)?.[1]
    if (/^##+ /.test(line)) {
      heading = line.replace(/^#+ /, '')
      if (/^([a-z]\S*|[A-Z_]+)$/.test(heading)) names.push({ heading, name: heading, default: '' })
    } else if (name !== undefined) names.push({ heading, name, default: cells[defaultColumn] ?? '' })
    else if (!line.startsWith('|')) defaultColumn = -1
    else if (cells.includes('Default')) defaultColumn = cells.indexOf('Default')
  }
  return names
}

/**
 * Lists the names and defaults of the released page that today's page lacks, unless the notes for users announce that. A line of the
 * notes announces a lost name if it has the name in backticks, and a changed default if it also has the word "default".
 */
export function unannouncedLosses(released: string, today: string, notes: string): string[] {
  const current = documentedNames(today)
  return documentedNames(released).flatMap(({ heading, name, default: value }) => {
    const announcements = notes.split('\n').filter((line) => line.includes(`\`${name}\``))
    const kept = current.filter((each) => each.heading === heading && each.name === name)
    if (kept.length === 0) return announcements.length > 0 ? [] : `${heading}: ${name} has gone`
    if (kept.some((each) => each.default === value) || announcements.some((line) => /\bdefault/i.test(line))) return []
    return `${heading}: the default of ${name} is no longer ${value}`
  })
}

/** Lists the errors in the compiler's output that quote no name which the notes for users have in backticks. */
export function unannouncedErrors(output: string, notes: string): string[] {
  const announced = [...notes.matchAll(/`([^`\n]+)`/g)].map(([, name = '']) => `'${name}'`)
  return output.split(/^(?=\S)/m).filter((error) => error !== '' && !announced.some((name) => error.includes(name)))
}

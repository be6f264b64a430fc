import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { valueOfDefault } from '../../tools/reference-pages/read-options.ts'

const currentRow = /^\| `(\w+)` \| (.+?) \|/gm
/** Older pages have the default in the third column of a table, or in parentheses in a list. */
const olderRow = /^[|-] `(\w+)` (?:\| .+? \| |\()(`[^`|]+`|[\d,.]+(?: \w+)?|true|false|Infinity)(?: \||\):)/gm

/** Reads the page of options, but only the defaults that are values, because a description such as "all topics" may be reworded. */
export function documentedDefaults(folder: string): [string, string][] {
  const page = readFileSync(join(folder, 'docs/reference/options.md'), 'utf8')
  const row = page.includes('| Name | Default |') ? currentRow : olderRow
  return page.split('\n## ').flatMap((section) =>
    [...section.matchAll(row)].flatMap(([, name = '', stated = '']): [string, string][] => {
      const value = /^(true|false|Infinity)$/.test(stated) ? stated : valueOfDefault(stated)
      return value === undefined ? [] : [[`default of ${name} in ${section.slice(0, section.indexOf('\n'))}`, value]]
    }),
  )
}

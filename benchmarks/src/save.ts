import { mkdir, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { formatTable, type Table } from './table.ts'

const folder = join(dirname(dirname(fileURLToPath(import.meta.url))), 'results')
const lineWidth = 120

/** Writes the tables of a result to `benchmarks/results`. A result with charts is also saved as JSON, from which they are drawn. */
export async function save(
  name: string,
  document: { readonly commit: string | undefined; readonly charts?: unknown },
  tables: readonly Table[],
): Promise<void> {
  await mkdir(folder, { recursive: true })
  if (document.charts !== undefined) await writeFile(join(folder, `${name}.json`), `${format(document)}\n`)
  const origin = document.commit === undefined ? 'an unknown commit' : `commit \`${document.commit}\``
  await writeFile(join(folder, `${name}.md`), `Measured at ${origin}.\n\n${tables.map(formatTable).join('\n\n')}\n`)
}

function format(document: object): string {
  const expanded = JSON.stringify(document, undefined, 2)
  // Biome puts a list of plain values on one line if it fits.
  return expanded.replace(
    /^( *)((?:"[^"\n]*": )?)\[\n([^[\]{}]*?)\n *\]/gm,
    (whole, indent: string, key: string, inner: string) => {
      const line = `${indent}${key}[${inner
        .split('\n')
        .map((part) => part.trim())
        .join(' ')}]`
      return line.length < lineWidth ? line : whole
    },
  )
}

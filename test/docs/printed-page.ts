import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

/** A page of the docs as a reader copies from it. */
export interface PrintedPage {
  readonly text: string
  /** The contents of the code blocks in this language, from top to bottom. */
  blocks(language: string): string[]
  /** The blocks of commands from top to bottom, each with the output that the page shows directly below it. */
  steps(): { readonly commands: string; readonly output: string | undefined }[]
  /** The text between this heading and the next heading of any level. Code blocks in numbered lists lose their indentation. */
  section(heading: string): PrintedPage
  /** Writes each block that follows the words "Save this as" into the folder, and returns the paths. */
  saveFiles(folder: string): string[]
}

export function printedPage(path: string): PrintedPage {
  return pageOf(readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8'))
}

function pageOf(text: string): PrintedPage {
  return {
    text,
    section(heading) {
      const found = text.split(/^#+ /m).find((part) => part.startsWith(`${heading}\n`))
      if (found === undefined) throw new Error(`The page has no heading "${heading}".`)
      return pageOf(found.replaceAll(/^ {3}/gm, ''))
    },
    blocks: (language) =>
      [...text.matchAll(/^```(\w+)\n([^]*?)^```$/gm)].flatMap(([, given, code = '']) =>
        given === language ? code : [],
      ),
    steps: () =>
      [...text.matchAll(/^```sh\n([^]*?)^```$(?:\s+```text\n([^]*?)^```$)?/gm)].map(([, commands = '', output]) => ({
        commands,
        output,
      })),
    saveFiles: (folder) =>
      [...text.matchAll(/Save this as `(.+?)`:[^`]*```\w+\n([^]*?)^```$/gm)].map(([, name = '', code = '']) => {
        writeFileSync(join(folder, name), code)
        return join(folder, name)
      }),
  }
}

/** Matches the output that a page shows. `…` stands for any text, and columns may have any width. */
export function shownOutput(block: string): RegExp {
  const literal = block.trim().replaceAll(/[.*+?^${}()|[\]\\]/g, '\\$&')
  return new RegExp(literal.replaceAll(/\s+/g, '\\s+').replaceAll('…', '[^]*?'))
}

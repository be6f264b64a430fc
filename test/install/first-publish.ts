import { strictEqual } from 'node:assert/strict'
import { appendFile, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { printedPage } from '../docs/printed-page.ts'
import { installBlock } from './readme-install.ts'

/** Returns the code block of "The first publish" that contains these words. */
export function printedCommands(words: string): string {
  const blocks = printedPage('docs/contributing/releases.md').section('The first publish').blocks('sh')
  const found = blocks.find((block) => block.includes(words))
  if (found === undefined) throw new Error(`No code block of "The first publish" contains "${words}".`)
  return found
}

/** Edits the pages in this folder as step 5 says, unless the real first publish has already done so. */
export async function moveRecipe(folder: string): Promise<void> {
  const recipe = installBlock('git clone', folder)
  const readme = await readFile(join(folder, 'README.md'), 'utf8')
  if (!readme.includes(recipe)) return
  await writeFile(join(folder, 'README.md'), readme.replace(recipe, printedCommands('npm install')))
  await appendFile(join(folder, 'docs/reference/packages.md'), `\n## From a clone\n\n\`\`\`sh\n${recipe}\`\`\`\n`)
  strictEqual(installBlock('git clone', folder), recipe, 'The tests of the installation no longer find their recipe.')
}

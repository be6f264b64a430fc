import { fileURLToPath } from 'node:url'
import { build } from 'vitepress'
import { writeApiPages } from './.vitepress/api-pages.ts'
import { anchorFaults } from './.vitepress/check-anchors.ts'

// `npm run docs` builds the API pages and the site in docs/.vitepress/dist. A warning of TypeDoc or a link to a
// missing page, file or heading fails it.
// JavaScript, like the configuration, so that `tsc` does not need to read the types of VitePress.

const docs = fileURLToPath(new URL('.', import.meta.url))
if (!(await writeApiPages())) process.exit(1)
await build(docs)
const faults = await anchorFaults(`${docs}.vitepress/dist`, process.env.DOCS_BASE)
if (faults.length > 0) {
  console.error(`These links lead to missing headings.\n${faults.join('\n')}`)
  process.exitCode = 1
}

import { writeFile } from 'node:fs/promises'
import { brokersPage } from './brokers-page/page.ts'
import { pageFile, readConformance, runConformance } from './brokers-page/results.ts'

// `npm run generate -- brokers`: writes docs/contributing/brokers.md from the results of the conformance tests.
// `--run` runs the conformance tests first.
// Exit code 1: a conformance test failed.

if (process.argv.includes('--run')) await runConformance()
await writeFile(pageFile, brokersPage(await readConformance()))
console.log(`written: ${pageFile}`)

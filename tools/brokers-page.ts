import { writeFile } from 'node:fs/promises'
import { brokersPage } from './brokers-page/page.ts'
import { pageFile, readCampaigns, readConformance, runConformance } from './brokers-page/results.ts'

// `npm run generate -- brokers`: writes docs/contributing/brokers.md from the results of the conformance tests and of the
// broker campaigns. `--run` runs the conformance tests first. `npm run campaign -- NAME --save` saves the result of a campaign.
// Exit code 1: a conformance test failed.

if (process.argv.includes('--run')) await runConformance()
const [conformance, campaigns] = await Promise.all([readConformance(), readCampaigns()])
await writeFile(pageFile, brokersPage({ conformance, campaigns }))
console.log(`written: ${pageFile}`)

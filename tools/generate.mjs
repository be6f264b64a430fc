// `npm run generate` writes all files that are generated from sources, `npm run generate -- PART` those of one kind.
// A check or a test fails if one is out of date.
import { runParts } from './run-parts.mjs'

runParts('generate', {
  api: { does: 'api/: the public surface of each package', run: ['tools/api-report.mjs'] },
  reference: {
    does: 'docs/reference/cli.md, errors.md, options.md and sql-schema.md',
    run: ['tools/reference-pages.ts'],
  },
  brokers: {
    does: 'docs/contributing/brokers.md; with --run it runs the conformance tests first',
    run: ['tools/brokers-page.ts'],
  },
  charts: { does: 'docs/explanation/charts, from the saved run of peers', run: ['tools/charts.ts'] },
  screenshot: {
    does: 'docs/how-to/dashboard.png; needs chromium',
    run: ['packages/dashboard/test/screenshot.ts'],
    onRequest: true,
  },
  monitoring: { does: 'the alert rules and the dashboard', run: ['monitoring/monitoring.ts'] },
})

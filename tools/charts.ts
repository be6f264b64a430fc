// The charts are tracked, because GitHub shows the pages without a build.
import { mkdir, writeFile } from 'node:fs/promises'
import { chartFolder, drawCharts } from '../docs/.vitepress/charts.ts'

await mkdir(chartFolder, { recursive: true })
for (const [file, svg] of await drawCharts()) await writeFile(new URL(file, chartFolder), svg)

import { readFile } from 'node:fs/promises'
import { parse, View } from 'vega'
import { compile, type TopLevelSpec } from 'vega-lite'

const results = new URL('../../benchmarks/results/peers.json', import.meta.url)
export const chartFolder = new URL('../../benchmarks/results/charts/', import.meta.url)
/** With its own background, one image is readable on light and dark pages. */
const colours = { background: '#ffffff', text: '#3c3c43', grid: '#e2e2e3', ours: '#3451b2', others: '#a8b1c4' }

interface Chart {
  readonly file: string
  readonly title: string
  readonly unit: string
  readonly bars: readonly { readonly label: string; readonly value: number; readonly ours: boolean }[]
}

/** Draws the charts of the saved comparison. Resolves with the SVG of each, by its file name. */
export async function drawCharts(): Promise<Map<string, string>> {
  const { charts } = JSON.parse(await readFile(results, 'utf8')) as { readonly charts: readonly Chart[] }
  const drawn = new Map<string, string>()
  for (const chart of charts) drawn.set(`${chart.file}.svg`, await drawBars(chart))
  return drawn
}

/** Draws a bar with its value for each library, in the order of the comparison. Resolves with SVG. */
async function drawBars({ title, unit, bars }: Chart): Promise<string> {
  const rows = bars.map((bar) => ({ ...bar, text: shown(bar.value) }))
  const spec: TopLevelSpec = {
    $schema: 'https://vega.github.io/schema/vega-lite/v6.json',
    title: { text: title, subtitle: unit, color: colours.text, subtitleColor: colours.text },
    width: 420,
    background: colours.background,
    padding: 12,
    data: { values: rows },
    encoding: {
      y: { field: 'label', type: 'nominal', sort: null, axis: { title: null, labelLimit: 260 } },
      x: { field: 'value', type: 'quantitative', axis: { title: null, tickCount: 4 } },
    },
    layer: [
      {
        mark: { type: 'bar', cornerRadiusEnd: 2 },
        encoding: {
          color: {
            condition: { test: 'datum.ours', value: colours.ours },
            value: colours.others,
          },
        },
      },
      {
        mark: { type: 'text', align: 'left', dx: 4, color: colours.text },
        encoding: { text: { field: 'text' } },
      },
    ],
    config: {
      font: 'system-ui, sans-serif',
      title: { anchor: 'start' },
      view: { stroke: null },
      axis: { labelColor: colours.text, gridColor: colours.grid, domain: false, ticks: false },
    },
  }
  const view = new View(parse(compile(spec).spec), { renderer: 'none' })
  try {
    return await view.toSVG()
  } finally {
    view.finalize()
  }
}

/** Rounds to three significant digits, but never rounds the integer part, as in the tables. */
function shown(value: number): string {
  return value >= 100 ? Math.round(value).toLocaleString('en-US') : String(Number(value.toPrecision(3)))
}

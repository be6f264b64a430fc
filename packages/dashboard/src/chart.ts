import { type Html, html } from './html.ts'
import type { Tone } from './parts.ts'
import type { Bar, Timeline } from './timeline.ts'

export interface ChartParts {
  readonly title: string
  /** Next to the title: its value now. */
  readonly summary: string
  readonly valueOf: (bar: Bar) => number | undefined
  /** The unit for the highest value, with its size. */
  readonly unitOf: (most: number) => readonly [name: string, size: number]
  readonly toneOf?: (value: number) => Tone | undefined
}

/** Bars over a time axis. Positions are percentages, so it fits any width while its text keeps its size. */
export function chart(
  { bars, barMs, labelMs, minutes }: Timeline,
  { title, summary, valueOf, unitOf, toneOf }: ChartParts,
): Html {
  const most = Math.max(...bars.map((bar) => valueOf(bar) ?? 0))
  const [unit, size] = unitOf(most)
  const top = roundUp(most / size) * size
  const text = (value: number): string =>
    `${(value / size).toLocaleString('en', { maximumSignificantDigits: 3 })}${unit}`
  const percent = (share: number): string => `${(share * 100).toFixed(1)}%`
  const width = 1 / bars.length
  const axis = [0, 0.5, 1].map((share) => {
    const y = percent(1 - share)
    return html`<line x2="100%" y1="${y}" y2="${y}"/><text class="y" x="-8" y="${y}" dy="4">${share === 0 ? 0 : text(top * share)}</text>`
  })
  const labels = bars.map(
    ({ atMs }, index) =>
      atMs % labelMs === 0 &&
      index < bars.length - 1 &&
      html`<text x="${percent(index * width)}" y="100%" dy="18">${clock(atMs).slice(0, 5)}</text>`,
  )
  const drawn = bars.map((bar, index) => {
    const value = valueOf(bar)
    if (value === 0) return false
    const height = value === undefined ? 1 : Math.max(0.015, value / top)
    const tone = value === undefined ? 'unread' : toneOf?.(value)
    return html`<rect${tone !== undefined && html` class="${tone}"`} x="${percent(index * width)}" y="${percent(1 - height)}" width="${percent(width * 0.8)}" height="${percent(height)}"><title>${clock(bar.atMs)} to ${clock(bar.atMs + barMs)}: ${value === undefined ? 'not read yet' : text(value)}</title></rect>`
  })
  return html`<figure class="card"><figcaption>${title} <small>${summary} · last ${minutes} min, UTC</small></figcaption>
<svg class="plot" role="img" aria-label="${title} in the last ${minutes} minutes: at most ${text(most)}"><g>${axis}${labels}</g><g>${drawn}</g></svg></figure>`
}

const clock = (ms: number): string => new Date(ms).toISOString().slice(11, 19)

/** The next number whose half is round too. */
function roundUp(value: number): number {
  if (value <= 0) return 1
  const power = 10 ** Math.floor(Math.log10(value))
  return ([1, 2, 3, 4, 6, 8].find((factor) => factor * power >= value) ?? 10) * power
}

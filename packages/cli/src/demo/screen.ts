import { createColors } from 'picocolors'
import type { Stream } from '../io.ts'

/** The type of an event in the demo's output, at the start of each line. */
export type Happening =
  | 'committed'
  | 'rolled back'
  | 'applied'
  | 'again'
  | 'fault'
  | 'healed'
  | 'relay'
  | 'consumer'
  | 'demo'

export interface Screen {
  /** Prints a line, with the seconds since the start. */
  say(what: Happening, text: string): void
  line(text: string): void
  good(text: string): string
  bad(text: string): string
  faint(text: string): string
  strong(text: string): string
}

/** Writes plain lines; colours only on a terminal. */
export function createScreen(out: Stream, colourful: boolean): Screen {
  const colours = createColors(colourful && out.isTTY === true)
  const paint: Record<Happening, (text: string) => string> = {
    committed: colours.dim,
    'rolled back': colours.dim,
    applied: colours.green,
    again: colours.yellow,
    fault: colours.red,
    healed: colours.cyan,
    relay: colours.cyan,
    consumer: colours.cyan,
    demo: colours.bold,
  }
  const line = (text: string): void => {
    out.write(`${text}\n`)
  }
  return {
    // performance.now() counts from the start of the process, so it includes the start-up time.
    say: (what, text) =>
      line(`${(performance.now() / 1000).toFixed(1).padStart(5)} s  ${paint[what](what.padEnd(11))}  ${text}`),
    line,
    good: colours.green,
    bad: colours.red,
    faint: colours.dim,
    strong: colours.bold,
  }
}

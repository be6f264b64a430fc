// Durations, counts and plurals for people. This file imports nothing, so that the command line can print its help without loading core.

/** A duration in a sentence: one unit, rounded. */
export function span(ms: number): string {
  const seconds = Math.max(0, ms) / 1000
  if (seconds < 1) return `${Math.round(Math.max(0, ms))} ms`
  if (seconds < 120) return `${Math.round(seconds)} s`
  if (seconds < 7200) return `${Math.round(seconds / 60)} min`
  if (seconds < 172_800) return `${Math.round(seconds / 3600)} h`
  return `${Math.round(seconds / 86_400)} days`
}

/** A duration in a table: short ones are tenths of a second, so that they line up. */
export function fineSpan(ms: number): string {
  return ms < 10_000 ? `${(Math.max(0, ms) / 1000).toFixed(1)} s` : span(ms)
}

/** `1 event`, `1200 events`; or with both forms, `1 key waits`. */
export function plural(count: number, one: string, several: string = `${one}s`): string {
  return `${count} ${count === 1 ? one : several}`
}

/** `1 event`, `at least 1,200 events` */
export function amount(count: number, precision: 'exactly' | 'at least' | 'more than', noun: string): string {
  return `${precision === 'exactly' ? '' : `${precision} `}${count.toLocaleString('en')} ${noun}${count === 1 ? '' : 's'}`
}

/** `the topic a`, `the topics a, b, c and 2 more` */
export function named(noun: string, names: readonly string[]): string {
  const more = names.length > 3 ? ` and ${String(names.length - 3)} more` : ''
  return `the ${noun}${names.length === 1 ? '' : 's'} ${names.slice(0, 3).join(', ')}${more}`
}

/** Escapes control characters and line breaks, so that the text of an event cannot forge a line of a log or command a terminal. */
export function printable(text: string): string {
  return text.replaceAll(/[\p{Cc}\p{Zl}\p{Zp}]/gu, (character) => {
    const code = character.charCodeAt(0).toString(16).padStart(2, '0')
    return `\\${code.length === 2 ? 'x' : 'u'}${code}`
  })
}

/** Tells a person something where there is no logger. NODE_NO_WARNINGS and --no-warnings are meant for deprecations, so they do not silence it. */
export function warn(text: string): void {
  process.emitWarning(text, 'InorderWarning')
  if (process.listenerCount('warning') === 0) console.error(`InorderWarning: ${text}`)
}

/**
 * Tells a person something where there is no logger. All packages warn through this function.
 *
 * Many images set NODE_NO_WARNINGS or `--no-warnings` to hide deprecations, and Node.js then prints no process warning at all. A dead
 * letter must not go unnoticed for that reason, so a warning to which nobody listens goes to stderr.
 */
export function warn(text: string): void {
  // oxlint-disable-next-line no-restricted-properties -- This is the one call, and the next line makes up for its silence.
  process.emitWarning(text, 'InorderWarning')
  if (process.listenerCount('warning') === 0) console.error(`InorderWarning: ${text}`)
}

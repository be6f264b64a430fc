/** Separates an error from its cause in a stored text. The outermost comes first. */
export const causeSeparator = ' < '

/** The part of a stored error that says what went wrong at the bottom. */
export function innermostCause(text: string): string {
  return text.split(causeSeparator).at(-1) ?? text
}

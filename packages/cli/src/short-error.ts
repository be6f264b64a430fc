import { short } from './output.ts'

/** Shortens a stored error to fit a column. It shows the innermost cause, which a cut of the whole text would lose. */
export type ShortError = (text: string | null, characters?: number) => string

/** Asynchronous, because help must not load core. */
export async function loadShortError(): Promise<ShortError> {
  const { innermostCause } = await import('@inorder/core/internal/kit')
  return (text, characters) => short(text === null ? null : innermostCause(text), characters)
}

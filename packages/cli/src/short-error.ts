import { short } from './output.ts'

/** Shortens a stored error to fit a column. It shows the outermost message and the innermost cause, and cuts each to that length. */
export type ShortError = (text: string | null, characters?: number) => string

/** Asynchronous, because help must not load core. */
export async function loadShortError(): Promise<ShortError> {
  const { summaryText } = await import('@inorder/core/internal/kit')
  return (text, characters) => (text === null ? short(null) : summaryText(text, (end) => short(end, characters)))
}

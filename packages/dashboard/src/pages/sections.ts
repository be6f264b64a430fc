import { OutboxError } from '@inorder/core'
import { within } from '@inorder/core/adapter'
import type { Verdict, Vocabulary } from '@inorder/core/watch'
import { notReadProblem, type PlaceReading, readPlaces } from '@inorder/core/internal/tools'
import { given, type Html, html } from '../html.ts'
import { type Place, placeInWords } from '../place.ts'
import { levelBadge, problemPart } from './verdict.ts'

// A list has one section for each place of the path. A place that gives no answer keeps its section, which says so.

/** How long a page waits for its places, in ms. A frozen server fails after 6 s, and a browser ends a refresh after 10 s. */
export const answerMs = 8000

/** How long a list waits for the verdict in its heading, in ms. A slow verdict must not cost a list that was read. */
const verdictMs = 6000

/** Several places show few rows each, so that the rows of the outbox do not push the consumers out of sight. */
export const pageSizeOf = (places: readonly Place[]): number => (places.length === 1 ? 50 : 10)

/** Whether the request is wrong. If such an error has a cause, the connection is wrong instead. */
export const isMistake = (error: unknown): error is OutboxError =>
  error instanceof OutboxError && error.code === 'OPTIONS_INVALID' && !('cause' in error)

export type Section<T> = PlaceReading<{ found: T; terms: Vocabulary; verdict?: Verdict | undefined }, Place>

/** Asks every place. It rejects if the request is wrong, or if the only place cannot be read. */
export async function readSections<T>(
  places: readonly Place[],
  read: (place: Place) => Promise<T>,
  timeoutMs: number = answerMs,
): Promise<Section<T>[]> {
  const ask = async (place: Place) => ({ found: await read(place), terms: await place.readTerms() })
  if (places.length === 1) return Promise.all(places.map(async (place) => ({ place, value: await ask(place) })))
  const sections = await readPlaces(
    places,
    async (place) => {
      const [answer, latest] = await Promise.all([ask(place), within(place.latest(), verdictMs)])
      return { ...answer, verdict: latest?.value.error === undefined ? latest?.value.look?.verdict : undefined }
    },
    { timeoutMs },
  )
  for (const section of sections) if (section.error !== undefined && isMistake(section.cause)) throw section.cause
  return sections
}

export interface SectionsPage {
  readonly body: Html
  /** It is 503 only if no place could be read. */
  readonly status: number
}

/** Shows `top`, and below it the answer of each place. */
export function sectionsPage<T>(
  top: Html,
  sections: readonly Section<T>[],
  show: (found: T, place: Place, terms: Vocabulary) => Html,
): SectionsPage {
  const parts = sections.map(({ place, value, error }) => {
    const shown =
      error === undefined ? show(value.found, place, value.terms) : problemPart(notReadProblem(place, error), 'minor')
    if (sections.length === 1) return shown
    return html`<section class="stack">${placeHeading(place, value?.verdict)}${shown}</section>`
  })
  return { body: html`${top}${parts}`, status: sections.some(({ error }) => error === undefined) ? 200 : 503 }
}

/** The heading repeats the problem of its place, because a stopped consumer has the same empty lists as a healthy consumer. */
export function placeHeading(place: Place, verdict?: Verdict): Html {
  return html`<div class="line where"><h2>In ${placeInWords(place)}</h2>${verdict !== undefined && verdict.level !== 'well' && html`${levelBadge(verdict.level)} <a class="plain" href="now">${given(verdict.headline)}</a>`}</div>`
}

/** Names the places that a page has left out, and links to a page that has them. */
export function leftOutNote(own: Place, path: readonly Place[], wholePage: string): Html {
  const others = new Intl.ListFormat('en', { type: 'disjunction' }).format(
    path.filter((place) => place !== own).map(placeInWords),
  )
  return html`<p class="dim">This page shows only ${placeInWords(own)}, and not ${others}. <a href="${!own.isAtTop && '../'}${wholePage}">Show the whole path</a></p>`
}

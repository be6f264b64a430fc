import type { WatchedPlace } from '@inorder/core/watch'

// Row ids repeat between places, so the pages of each place are in a folder, such as `~inbox_billing/` or `~outbox~eu/`. Links
// and forms are relative, which keeps them in their place. The top folder has the pages that cover the whole path.

/** The folder with this name, relative to the top folder. */
export const folderOf = (name: string): string => `~${encodeURIComponent(name)}/`

/** The name of the folder that a part of a URL's path stands for, if it stands for one. */
export function folderNameIn(part: string): string | undefined {
  const [, name] = /^(?:~|%7E)(.+)$/i.exec(part) ?? []
  // Unlike `decodeURIComponent`, this never throws.
  return name === undefined ? undefined : (new URLSearchParams(`name=${name.replaceAll('+', '%2B')}`).get('name') ?? '')
}

export const folderNameOf = ({ source: { schema }, label }: WatchedPlace): string =>
  label === undefined ? schema : `${schema}~${label}`

/** The place that a row id means in the top folder: the only outbox, or the only place. Among several outboxes there is none. */
export function placeAtTop<P extends WatchedPlace>(path: readonly P[]): P | undefined {
  const candidates = path.length === 1 ? path : path.filter(({ consumer }) => consumer === null)
  return candidates.length === 1 ? candidates[0] : undefined
}

/**
 * Whether a folder is named like a place that the path lacks. A page may have stayed open while the settings changed, and its
 * buttons must not reach the outbox instead. Other names, such as `~jane`, can be where the dashboard is mounted.
 */
export const isOfUnknownPlace = (name: string, path: readonly WatchedPlace[]): boolean =>
  /^inbox_|~/.test(name) && !path.some((place) => folderNameOf(place) === name)

import type { Problem } from '@inorder/core'
import type { OptionRule } from '@inorder/core/adapter'
import { anyConnection, checkedConnection, type Connection, type Where } from './connection.ts'

/** The same options with `url` in place of `connection`. */
export type WithUrl<Options> = Omit<Options, 'connection'> & { readonly url: string }

const address = { ...anyConnection, required: false }

export const addressTable: Record<'url' | 'connection', OptionRule> = { url: address, connection: address }

/** Reads `url` or `connection`. Without either, the problem has the path `asked`. */
export function whereOf(options: object, problems: Problem[], asked: 'url' | 'connection'): Where {
  const { url, connection } = Object(options) as { url?: string; connection?: Connection }
  if (url === undefined && connection === undefined)
    problems.push({ path: asked, message: "is required, as in { url: 'redis://localhost:6379' }" })
  if (url === undefined) return checkedConnection(connection, problems)
  if (connection !== undefined) problems.push({ path: 'url', message: 'must be left out with connection' })
  const renamed = (text: string): string => text.replace('connection', 'url')
  const own: Problem[] = []
  const where = checkedConnection(url, own)
  problems.push(...own.map(({ path, message }) => ({ path: renamed(path), message })))
  return { ...where, option: 'url', ignored: where.ignored.map(renamed) }
}

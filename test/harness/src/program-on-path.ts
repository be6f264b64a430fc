import { accessSync, constants } from 'node:fs'
import { delimiter, join } from 'node:path'

/** The path of an installed program, or undefined. */
export function programOnPath(name: string): string | undefined {
  const folders = (process.env.PATH ?? '').split(delimiter).filter((folder) => folder !== '')
  // Debian has some servers in /usr/sbin, which is not in the PATH of ordinary users. A PATH without /usr/bin leaves out the
  // programs of the system on purpose.
  if (folders.includes('/usr/bin')) folders.push('/usr/sbin')
  return folders.map((folder) => join(folder, name)).find(isExecutable)
}

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK)
    return true
  } catch {
    return false
  }
}

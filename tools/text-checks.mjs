import { readdirSync, readFileSync } from 'node:fs'
import { homedir, tmpdir } from 'node:os'
import { dirname, join, relative, sep } from 'node:path'

const NOT_OURS = new Set(['node_modules', 'dist', '.git', '.turbo', '.cache', 'coverage', 'generated'])
const TEXT = /\.([cm]?[jt]s|json|ya?ml|md|sql|lua|sh|html|css|txt|mmd|tla|cfg)$|\/[^./]+$|\/\.[^/]+$/

/** Lists our own files relative to the root, with / on every system. */
export function ownFiles(root, folder = root) {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    if (NOT_OURS.has(entry.name)) return []
    const path = join(folder, entry.name)
    if (entry.isDirectory()) return ownFiles(root, path)
    return entry.isFile() ? [relative(root, path).split(sep).join('/')] : []
  })
}

/** A lock file with download addresses works only with access to that registry. */
export function lockFileFaults(content) {
  return content.split('\n').flatMap((line, index) => {
    const address = /\btarball:|resolution:.*https?:|^\s+['"]?[^\s]*@https?:/.test(line)
    return address ? [`pnpm-lock.yaml:${index + 1}: ${line.trim()}`] : []
  })
}

export async function checkLockFile(root) {
  const faults = lockFileFaults(readFileSync(join(root, 'pnpm-lock.yaml'), 'utf8'))
  if (faults.length === 0) return ''
  return `The lock file names download addresses. Install again with the default registry.\n${faults.join('\n')}`
}

/** Finds paths that exist only on one machine, given the folders of this machine. */
export function machinePathFaults(path, content, machineFolders) {
  const folders = machineFolders.map((folder) => folder.replaceAll(/[.*+?^${}()|[\]\\]/g, '\\$&'))
  const someonesHome = ['/home/[a-z][\\w.-]*', '/Users/[A-Za-z][\\w.-]*', '[A-Z]:\\\\+Users\\\\+\\w+']
  // Not within a longer path or an address: a folder named "work" inside a package exists on every machine.
  const pattern = new RegExp(`(?<![\\w.~*}@-])(${[...folders, ...someonesHome].join('|')})(?=[/\\\\"'\`\\s),:]|$)`)
  return content
    .split('\n')
    .flatMap((line, index) => (pattern.test(line) ? [`${path}:${index + 1}: ${line.trim()}`] : []))
}

export async function checkMachinePaths(root) {
  // Includes the folder around the checkout, because notes and tools next to it exist only on this machine.
  const folders = new Set([root, dirname(root), homedir()])
  for (const common of ['/', dirname(tmpdir()), tmpdir(), '/home', '/Users', '/usr', '/app', '/var', '/opt'])
    folders.delete(common)
  const faults = ownFiles(root)
    .filter((path) => TEXT.test(`/${path}`))
    .flatMap((path) => machinePathFaults(path, readFileSync(join(root, path), 'utf8'), [...folders]))
  if (faults.length === 0) return ''
  return `These lines name a folder of one machine. Use a path relative to the repository.\n${faults.join('\n')}`
}

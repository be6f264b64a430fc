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

/** Phrases that are hard to read, each with a plain one. Only phrases that have no other meaning. */
const plainPhrases = [
  [/\bwhoever\b/i, 'the role: the caller, the operator, a writer'],
  [/\bfor ever\b/i, 'forever, or: without a limit'],
  [/\b(anew|afresh)\b/i, 'again, or: from the start'],
  [/\bwithout a word\b/i, 'silently'],
  [/\bwhat (becomes|became|came) of\b/i, 'what happens to, or: the outcome of'],
  [/\blooks after\b/i, 'operates, or: watches'],
  [/\btells of\b/i, 'reports'],
  [/\bback in line\b/i, 'requeued, or: pending again'],
  [/\bone after the other\b/i, 'one at a time'],
  [/\bis no error\b/i, 'is not an error'],
  [/\bkeys that stand\b/i, 'blocked keys'],
  [/\bsomebody\b/i, 'the role: an operator, another session'],
  [/\bmeanwhile\b/i, 'during what, or leave it out'],
  [/\bbeside\b/i, 'next to, during, or: compared with'],
  [/\b(process|connection|transaction) of its own\b/i, 'its own, or: a separate one'],
  [/\bso many (events|keys|rows|bytes)\b/i, 'the number, or the name of the option'],
  [/\b(is|are|was|were) given up\b/i, 'fails, or: times out'],
  [/\bfor good\b(?! (reason|measure))/i, 'permanently'],
  [/\blets itself\b/i, 'can be'],
]

/** Changelogs keep their original words. Generated pages come from sources, which are checked. */
const notPlain =
  /(^|\/)CHANGELOG\.md$|^\.changeset\/|^api\/|results|^docs\/\w+\/(brokers|options|sql-schema|errors)\.md$|^test\/mutants\/README\.md$|^tools\/text-checks\.mjs$/

/** Returns the lines with such a phrase: in pages, in comments, and anywhere in the sources of a package. */
export function phraseFaults(path, content) {
  if (notPlain.test(path)) return []
  const everywhere = path.endsWith('.md') || /^packages\/[^/]+\/src\//.test(path)
  return content.split('\n').flatMap((line, index) => {
    // A guarantee ends with the quoted title of its test.
    const text = line.replace(/ \| `[^`]+`: .+ \|$/, '')
    if (!everywhere && !/^\s*(\*|\/\*|\/\/)|\s\/\/\s/.test(text)) return []
    return plainPhrases.flatMap(([phrase, plain]) => {
      const found = phrase.exec(text)
      return found === null ? [] : [`${path}:${index + 1}: "${found[0]}". Write ${plain}.`]
    })
  })
}

export async function checkPhrases(root) {
  const faults = ownFiles(root)
    .filter((path) => /\.([cm]?[jt]s|md)$/.test(path))
    .flatMap((path) => phraseFaults(path, readFileSync(join(root, path), 'utf8')))
  if (faults.length === 0) return ''
  return `These lines have phrases that are hard to read.\n${faults.join('\n')}`
}

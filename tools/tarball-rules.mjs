import { dirname, join } from 'node:path/posix'

/** Peer dependencies of each package, in addition to core. */
const CLIENTS = {
  '@inorder/relay-kafka': ['kafkajs', '@platformatic/kafka'],
  '@inorder/relay-sqs-fifo': ['@aws-sdk/client-sqs', '@aws-sdk/client-sns'],
  '@inorder/relay-rabbitmq': ['amqplib'],
  '@inorder/relay-redis-streams': ['ioredis'],
  '@inorder/telemetry': ['@opentelemetry/api'],
  '@inorder/nestjs': ['@nestjs/common', '@nestjs/core'],
}

/** Packages that are programs. They have dependencies, and users do not bundle them. */
const PROGRAMS = ['@inorder/cli']

/** Packages that read the tables through the private entry points of core, and so need exactly their own version of it. */
const INSIDERS = ['@inorder/cli', '@inorder/dashboard']

const EXPECTED = /^(README\.md|LICENSE|CHANGELOG\.md|package\.json|(dist|src)\/.+)$/

/**
 * Returns the faults of the files in a tarball.
 *
 * @param files the contents by path
 */
export function fileFaults(files) {
  const manifest = JSON.parse(files.get('package.json') ?? '{}')
  const entries = entryPoints(manifest).flatMap(({ file }) =>
    ['.js', '.d.ts', '.cjs', '.d.cts'].map((end) => file + end),
  )
  const faults = ['README.md', 'LICENSE', 'package.json', ...entries]
    .filter((path) => !files.has(path))
    .map((path) => `${path} is missing`)
  for (const [path, content] of files) {
    if (!EXPECTED.test(path)) faults.push(`${path} does not belong in a package`)
    const [, imported] = /^dist\/.+\.js$/.test(path) ? (/\bimport\(['"](\.[^'"]+\.ts)['"]\)/.exec(content) ?? []) : []
    if (imported !== undefined) faults.push(`${path} imports ${imported}, a source`)
    if (/^dist\/(.+\.js|types\/.+\.d\.ts)$/.test(path)) faults.push(...mapFaults(path, content, files))
  }
  return faults
}

/** Debuggers and editors must find the original source of each file. */
function mapFaults(path, content, files) {
  const name = /\/\/# sourceMappingURL=(\S+)\s*$/.exec(content)?.[1]
  if (name === undefined) return [`${path} names no source map`]
  const map = join(dirname(path), name)
  if (!files.has(map)) return [`${path} names ${map}, which is missing`]
  const { sources, sourceRoot = '' } = JSON.parse(files.get(map))
  return sources
    .map((source) => join(dirname(map), sourceRoot, source))
    .filter((source) => !files.has(source))
    .map((source) => `${map} names ${source}, which is missing`)
}

/**
 * The entry points that a package.json exports, each with its file without extension: `dist/index`. Exported JSON files are
 * not entry points.
 */
export function entryPoints({ name, exports = {} }) {
  return Object.entries(exports).flatMap(([entry, conditions]) => {
    const file = conditions.default?.match(/^\.\/(dist\/.+)\.js$/)?.[1]
    return file === undefined ? [] : [{ name: entry === '.' ? name : `${name}${entry.slice(1)}`, file }]
  })
}

/** Returns the faults of a tarball's package.json. */
export function manifestFaults(manifest) {
  const faults = []
  const { name, dependencies = {}, peerDependencies = {}, publishConfig = {} } = manifest
  const isProgram = PROGRAMS.includes(name)
  const isInsider = INSIDERS.includes(name)
  const others = Object.keys(dependencies).filter((each) => !isInsider || each !== '@inorder/core')
  if (!isProgram && others.length > 0) faults.push(`it depends on ${others.join(', ')}`)
  const needed = { ...(isInsider && { '@inorder/core': undefined }), ...dependencies, ...peerDependencies }
  for (const [other, range] of Object.entries(needed))
    if (other.startsWith('@inorder/') && range !== manifest.version)
      faults.push(`it needs ${other} ${manifest.version} exactly, but has ${range}`)
  if (!isProgram) faults.push(...peerFaults(name, peerDependencies))
  if (manifest.sideEffects !== false) faults.push('"sideEffects" is not false, so bundlers keep unused code')
  if (manifest.engines?.node === undefined) faults.push('"engines" names no Node version')
  if (!Array.isArray(manifest.keywords) || !manifest.keywords.includes('outbox'))
    faults.push('"keywords" has no "outbox"')
  if (publishConfig.access !== 'public') faults.push('"publishConfig" does not make it public')
  if (publishConfig.provenance !== true) faults.push('"publishConfig" asks for no provenance')
  for (const field of ['scripts', 'devDependencies'])
    if (field in manifest) faults.push(`"${field}" is useless to users of the package`)
  const unresolved = /"(workspace|catalog):[^"]*"|@inorder\/source/.exec(JSON.stringify(manifest))
  if (unresolved !== null) faults.push(`${unresolved[0]} means nothing outside this repository`)
  return faults
}

function peerFaults(name, peers) {
  // Core imports no client. A peer range would only refuse versions that work.
  const wanted =
    name === '@inorder/core' || INSIDERS.includes(name) ? [] : ['@inorder/core', ...(CLIENTS[name] ?? [])].sort()
  const given = Object.keys(peers).sort()
  if (wanted.join() === given.join()) return []
  return [`its peers are ${given.join(', ')} and not ${wanted.join(', ') || 'none'}`]
}

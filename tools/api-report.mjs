// Keeps the public API of every package as text in `api/`, so that reviewers see each change.
// `npm run generate:api` writes it, and the check compares it.
import { execFile } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { promisify } from 'node:util'
import { Extractor, ExtractorConfig } from '@microsoft/api-extractor'
import { buildPackages, publicPackages } from './pack-packages.mjs'
import { root } from './run-tool.mjs'
import { entryPoints } from './tarball-rules.mjs'

const kept = join(root, 'api')

/** Writes the report of each entry point of a built package: `core.api.md`, `core-doctor.api.md`. */
function reportsOf(folder, target) {
  const manifest = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'))
  const promised = entryPoints(manifest).filter(({ name }) => !name.startsWith('@inorder/core/internal'))
  return promised.map((entry) => writeReport(folder, entry, target))
}

/** Writes the report of an entry point into a folder. Returns its file, and the errors of the compiler. */
function writeReport(folder, entry, target) {
  const file = `${entry.name.split('/').slice(1).join('-')}.api.md`
  const faults = []
  const config = ExtractorConfig.prepare({
    packageJsonFullPath: join(folder, 'package.json'),
    configObjectFullPath: undefined,
    configObject: {
      projectFolder: folder,
      mainEntryPointFilePath: join(folder, `${entry.file}.d.ts`),
      // The build already checks the declarations of the clients.
      compiler: { overrideTsconfig: { extends: './tsconfig.build.json', compilerOptions: { skipLibCheck: true } } },
      newlineKind: 'lf',
      apiReport: {
        enabled: true,
        // A type that an export names belongs to the API, even if it cannot be imported.
        includeForgottenExports: true,
        reportFolder: target,
        reportTempFolder: target,
        reportFileName: file,
      },
      docModel: { enabled: false },
      dtsRollup: { enabled: false },
      tsdocMetadata: { enabled: false },
      messages: {
        // The report is about types, not about comments.
        extractorMessageReporting: { default: { logLevel: 'none' } },
        tsdocMessageReporting: { default: { logLevel: 'none' } },
      },
    },
  })
  Extractor.invoke(config, {
    localBuild: true,
    messageCallback(message) {
      message.handled = true
      if (message.category === 'Compiler') faults.push(`${basename(folder)}: ${message.text}`)
    },
  })
  return { file, faults }
}

async function writeReports(target) {
  await buildPackages()
  return publicPackages().flatMap((folder) => reportsOf(folder, target))
}

/** Resolves with the differences from the saved reports as a diff, or an empty text. */
export async function checkApi() {
  const target = mkdtempSync(join(tmpdir(), 'inorder-api-'))
  try {
    const reports = await writeReports(target)
    const faults = reports.flatMap((report) => report.faults)
    const changes = await Promise.all(reports.map(({ file }) => difference(join(kept, file), join(target, file))))
    const changed = changes.filter((change) => change !== '')
    if (changed.length > 0) {
      faults.push(
        'The public surface is not as kept in api/. If that is what you want: npm run generate:api',
        ...changed,
      )
    }
    return faults.join('\n')
  } finally {
    rmSync(target, { recursive: true, force: true })
  }
}

/** Returns the output of `diff -u`, or an empty text. */
async function difference(before, after) {
  const [old, now] = [before, after].map((file) => (existsSync(file) ? readFileSync(file, 'utf8') : ''))
  if (old === now) return ''
  if (old === '') return `${basename(before)} is missing.`
  const answer = await promisify(execFile)('git', ['diff', '--no-index', '--no-color', before, after]).catch(
    (error) => error,
  )
  return `${basename(before)}\n${answer.stdout.split('\n').slice(4).join('\n')}`
}

if (process.argv[1] === import.meta.filename) {
  const faults = (await writeReports(kept)).flatMap((report) => report.faults)
  for (const fault of faults) console.error(fault)
  process.exitCode = faults.length > 0 ? 1 : 0
}

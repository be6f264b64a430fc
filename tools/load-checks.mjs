import { mkdirSync, readFileSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { build } from 'esbuild'
import { publicPackages } from './pack-packages.mjs'
import { root, runTool } from './run-tool.mjs'
import { entryPoints } from './tarball-rules.mjs'

/** The latest release of their peer is an ES module only. Node.js can require that, but Jest and `module: node16` cannot. */
const NOT_FOR_JEST = ['@inorder/relay-kafka/platformatic', '@inorder/nestjs']

/**
 * Loads all entry points in each kind of project, and compiles them with the declarations of their imports. Resolves with
 * the faults.
 *
 * @param folder has the unpacked packages in its node_modules
 */
export async function checkLoading(folder) {
  const packages = publicPackages().map((place) => ({
    place,
    manifest: JSON.parse(readFileSync(join(place, 'package.json'), 'utf8')),
  }))
  const clients = linkClients(folder, packages)
  const entries = packages.flatMap(({ manifest }) => entryPoints(manifest))
  const names = entries.map(({ name }) => name)
  for (const file of ['main.mts', 'main.cts']) writeFileSync(join(folder, file), programWith(names))
  const forJest = programWith(names.filter((name) => !NOT_FOR_JEST.includes(name)))
  for (const file of ['jest.mts', 'jest.cts']) writeFileSync(join(folder, file), forJest)
  const faults = []
  for (const external of [clients, [...clients, '@inorder/*']]) {
    faults.push(await start(folder, 'main.mts', 'esm', external))
    faults.push(await start(folder, 'jest.mts', 'cjs', external))
  }
  for (const name of NOT_FOR_JEST) faults.push(await runTool('node', ['-e', `require('${name}')`], { cwd: folder }))
  faults.push(await compile(folder, 'node16', ['jest.mts', 'jest.cts']))
  // The declarations of @platformatic/kafka 2.20 have errors of their own with the types of Node.js 26.
  const all = await compile(folder, 'nodenext', ['main.mts', 'main.cts'])
  const errors = all.match(/^.*error TS.*$/gm) ?? []
  if (errors.length === 0 || errors.some((line) => !line.includes('/@platformatic/kafka/dist/'))) faults.push(all)
  return faults.join('')
}

function compile(folder, module, files) {
  const strict = ['--strict', '--target', 'es2022', '--types', 'node', '--module', module]
  return runTool('tsc', ['--ignoreConfig', '--noEmit', ...strict, ...files], { cwd: folder })
}

function programWith(names) {
  const imports = names.map((name, index) => `import * as entry${index} from '${name}'\n`)
  return `${imports.join('')}console.log(${names.map((_, index) => `entry${index}`).join(', ')})\n`
}

/** Bundles everything except externals and runs the bundle, without `require` of ES modules, which Jest lacks. */
async function start(folder, program, format, external) {
  const outfile = join(folder, 'out', `main.${format === 'esm' ? 'mjs' : 'cjs'}`)
  await build({ entryPoints: [join(folder, program)], outfile, bundle: true, platform: 'node', format, external })
  return runTool('node', ['--no-experimental-require-module', outfile])
}

/** Links the installed dependencies of our packages into the folder. Returns their names. */
function linkClients(folder, packages) {
  const installed = new Map([['@types/node', join(root, 'node_modules', '@types', 'node')]])
  for (const { place, manifest } of packages)
    for (const client of Object.keys({ ...manifest.dependencies, ...manifest.peerDependencies }))
      if (!client.startsWith('@inorder/')) installed.set(client, join(place, 'node_modules', client))
  for (const [name, place] of installed) {
    const link = join(folder, 'node_modules', name)
    mkdirSync(dirname(link), { recursive: true })
    symlinkSync(realpathSync(place), link, 'junction')
  }
  return [...installed.keys()]
}

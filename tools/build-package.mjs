// Builds the package in the current folder: ES modules, a CommonJS bundle of each entry point, and declarations for both.
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { posix } from 'node:path'
import { build } from 'esbuild'
import { commonJs } from './published-manifest.mjs'
import { runTool } from './run-tool.mjs'

const { exports } = JSON.parse(readFileSync('package.json', 'utf8'))
const entryPoints = Object.values(exports).flatMap((conditions) => conditions.default ?? [])

// Otherwise the output of deleted sources would be published.
rmSync('dist', { recursive: true, force: true })
// With `isolatedDeclarations` each file compiles alone, so no other package has to be installed or built.
// `npm run check -- types` checks the same sources with the same options.
const alone = ['--noCheck', '--noResolve']
const problem = await runTool('tsc', ['-p', 'tsconfig.build.json', ...alone], { cwd: process.cwd() })
if (problem !== '') {
  console.error(problem)
  process.exit(1)
}

// esbuild cannot split CommonJS, so each entry point contains a copy of shared code. That code has no state.
await build({
  entryPoints,
  outdir: 'dist',
  outbase: 'dist',
  outExtension: { '.js': '.cjs' },
  bundle: true,
  packages: 'external',
  format: 'cjs',
  platform: 'node',
  target: 'node20',
  logLevel: 'warning',
})

// ES modules and CommonJS share the declarations, so that a class has the same type in both. The declarations are CommonJS,
// because an ES module may import CommonJS, but not the reverse.
writeFileSync('dist/types/package.json', '{ "type": "commonjs" }\n')
for (const file of entryPoints) {
  const dist = posix.relative(posix.dirname(file), './dist') || '.'
  for (const name of [file.replace(/\.js$/, '.d.ts'), commonJs(file).replace(/\.cjs$/, '.d.cts')])
    writeFileSync(name, `export * from '${dist}/types/${posix.relative('dist', file)}'\n`)
}

const core = '^packages/core/src/'

/**
 * The parts of core. A part may import only the parts above it in this table, and no part may import an entry point. The first six are
 * the engine and the last is the tools, so the engine imports no tool.
 */
const parts = [
  ['contract', 'the types that users implement or receive'],
  ['kit', 'waits, option tables, error texts and help for adapters'],
  ['postgres', 'connections, database libraries, migrations and the schema'],
  ['write', 'checking and inserting events'],
  ['relay', 'publishing events in order'],
  ['consumer', 'receiving messages and running handlers'],
  ['operate', 'the questions and actions of operators'],
]
/** The folders of operate/. Each may import only the folders before it. */
const operateFolders = ['inspect', 'actions', 'health', 'verify', 'repair', 'why', 'doctor']
const entryPoints = Object.values(require('./packages/core/package.json').exports)
  .flatMap((conditions) => conditions['@inorder/source'] ?? [])
  .map((file) => `^packages/core/${file.slice('./'.length)}$`)
const kafka = '^packages/relay-kafka/src/'
const adapter = '^packages/(relay-[^/]+)/'

module.exports = {
  forbidden: [
    {
      name: 'no-circular',
      comment: 'Merge files that import each other, or move what they share to a third file.',
      severity: 'error',
      from: {},
      to: { circular: true },
    },
    {
      name: 'no-unresolvable',
      comment: 'The other rules cannot check an import that does not resolve.',
      severity: 'error',
      from: {},
      to: { couldNotResolve: true },
    },
    ...parts.map(([part, subject], place) => ({
      name: `${part}-imports-only-the-parts-above-it`,
      comment: `${part}/ is for ${subject}. Move what it needs from a later part up to the first part that uses it.`,
      severity: 'error',
      from: { path: `${core}${part}/` },
      to: { path: core, pathNot: parts.slice(0, place + 1).map(([above]) => `${core}${above}/`) },
    })),
    ...operateFolders.slice(0, -1).map((folder, place) => ({
      name: `operate-${folder}-imports-only-the-folders-before-it`,
      comment: `The folders of operate/ depend one way: ${operateFolders.join(', ')}.`,
      severity: 'error',
      from: { path: `${core}operate/${folder}/` },
      to: { path: `${core}operate/(${operateFolders.slice(place + 1).join('|')})/` },
    })),
    {
      name: 'the-main-entry-stays-small',
      comment:
        'A program that only writes or relays events must not load the features that have their own entry points.',
      severity: 'error',
      from: { path: `${core}index\\.ts$` },
      to: { path: `${core}(consumer/(receive|handle)|operate/doctor|relay/many)/`, reachable: true },
    },
    {
      name: 'core-only-through-its-entry-points',
      comment: 'Code that no entry point exports may change without notice. Import an entry point.',
      severity: 'error',
      // Core's own tests may look inside, and the reference reads its tables of options.
      from: { pathNot: ['^packages/core/', '^tools/reference-pages/core-options'] },
      to: { path: core, pathNot: entryPoints },
    },
    {
      name: 'examples-import-no-private-entry',
      comment: 'Users copy the examples and the samples, so these may import only public entry points.',
      severity: 'error',
      from: { path: '^(examples|docs)/' },
      to: { path: `${core}entries/internal[^/]*\\.ts$` },
    },
    {
      name: 'only-the-tools-load-the-private-code-of-operators',
      comment: 'An adapter must not load the code of operators. Import `@inorder/core/internal/kit`.',
      severity: 'error',
      from: { path: '^packages/[^/]+/src/', pathNot: '^packages/(cli|dashboard|telemetry)/' },
      to: { path: `${core}entries/internal(-tools)?\\.ts$` },
    },
    {
      name: 'the-private-kit-stays-small',
      comment: 'Every adapter loads this entry point. Export larger code from entries/internal-tools.ts.',
      severity: 'error',
      from: { path: `${core}entries/internal-kit\\.ts$` },
      to: { path: `${core}(relay|operate)/`, reachable: true },
    },
    {
      name: 'adapters-are-islands',
      comment: 'Users must be able to install an adapter without the others.',
      severity: 'error',
      from: { path: adapter },
      to: { path: adapter, pathNot: '^packages/$1/' },
    },
    ...Object.entries({ kafkajs: 'kafkajs', platformatic: '@platformatic/kafka' }).map(([folder, client]) => ({
      name: `${folder}-is-loaded-by-its-entry-point-only`,
      comment: 'Who uses one client of Kafka may not have the other.',
      severity: 'error',
      from: { path: kafka, pathNot: `${kafka}(${folder}/|index\\.ts$)` },
      to: { path: [`${kafka}${folder}/`, `(^|/)node_modules/${client}/`] },
    })),
    {
      name: 'packages-import-no-unpublished-code',
      comment: 'Published code cannot depend on code that is not published.',
      severity: 'error',
      from: { path: '^packages/[^/]+/src/' },
      to: { path: '^(test|tools|benchmarks|examples|monitoring|docs|api)/' },
    },
    {
      name: 'benchmarks-import-only-the-harness',
      comment: 'A change to a test must not change a measurement. Move what both need to test/harness.',
      severity: 'error',
      from: { path: '^benchmarks/' },
      to: { path: '^(test|packages/[^/]+/test)/', pathNot: '^test/harness/' },
    },
    {
      name: 'the-harness-loads-no-package',
      comment:
        'The tests of every package load the harness. Code that needs an adapter belongs in test/harness/brokers.',
      severity: 'error',
      from: { path: '^test/harness/src/' },
      to: { path: '^(packages|test)/', pathNot: '^test/harness/src/' },
    },
    {
      name: 'sources-import-no-tests',
      comment: 'Tests import sources. Sources never import tests.',
      severity: 'error',
      from: { path: '^packages/[^/]+/src/' },
      to: { path: '^packages/[^/]+/test/' },
    },
    {
      name: 'sources-import-no-development-dependency',
      comment: 'Installing a package does not install its devDependencies. Declare a dependency or a peer dependency.',
      severity: 'error',
      from: { path: '^packages/[^/]+/src/' },
      to: { dependencyTypes: ['npm-dev'], dependencyTypesNot: ['npm', 'npm-peer', 'npm-optional', 'type-only'] },
    },
  ],
  options: {
    doNotFollow: { path: ['node_modules', '/dist/'] },
    exclude: { path: '/(dist|generated)/' },
    tsPreCompilationDeps: true,
    tsConfig: { fileName: 'tsconfig.json' },
    combinedDependencies: true,
    enhancedResolveOptions: {
      exportsFields: ['exports'],
      conditionNames: ['@inorder/source', 'import', 'node', 'default', 'types'],
    },
  },
}

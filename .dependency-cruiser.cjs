// Imports run one way: contract <- storage <- connection <- migrations <- write, relay, consume, operate <- outbox <- index. The doctor is a
// use case with its own index. So are the parts that adapters share: CloudEvents and handlers.
const core = '^packages/core/src/'
const useCases = ['write', 'relay', 'consume', 'operate', 'diagnose']
/** The folders of storage/ that a module may use. The doctor explains the statements of all others. */
const storageFolders = {
  write: ['write'],
  relay: ['relay'],
  consume: ['consume'],
  operate: ['operate'],
  many: ['many', 'relay'],
  consumer: ['consumer', 'consume', 'relay'],
}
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
    {
      name: 'contract-imports-nothing',
      comment: 'Every other module depends on the contract, so the contract depends on none.',
      severity: 'error',
      from: { path: `${core}contract/` },
      to: { pathNot: [`${core}contract/`, '^timers/promises$'] },
    },
    {
      name: 'storage-imports-the-contract-only',
      comment: 'SQL depends on the contract, never on the code that runs it.',
      severity: 'error',
      from: { path: `${core}storage/` },
      to: { path: core, pathNot: `${core}(contract|storage)/` },
    },
    {
      name: 'migrations-import-no-use-case',
      comment: 'Migrations need a connection, the table names and the schema state, and no other statement.',
      severity: 'error',
      from: { path: `${core}migrations/` },
      to: {
        path: core,
        pathNot: [`${core}(contract|connection|migrations)/`, `${core}storage/(names|schemas)\\.ts$`],
      },
    },
    ...useCases.map((useCase) => ({
      name: `${useCase}-imports-no-other-use-case`,
      comment: 'Move code that two use cases share to the contract or to storage.',
      severity: 'error',
      from: { path: `${core}${useCase}/` },
      to: { path: `${core}(${useCases.filter((other) => other !== useCase).join('|')})/` },
    })),
    ...Object.entries(storageFolders).map(([module, folders]) => ({
      name: `${module}-runs-its-own-statements`,
      comment: 'Move a statement that two modules need to the top of storage/.',
      severity: 'error',
      from: { path: `${core}(storage/)?${module}/` },
      to: { path: `${core}storage/(?!(${folders.join('|')})/)[^/]+/` },
    })),
    {
      name: 'shared-statements-import-no-folder',
      comment: 'The files at the top of storage/ and the connections serve every module, so they depend on none.',
      severity: 'error',
      from: { path: `${core}(storage/[^/]+$|connection/)` },
      to: { path: `${core}storage/[^/]+/` },
    },
    {
      name: 'connections-are-below-the-use-cases',
      comment: 'Every module that opens a connection uses this layer.',
      severity: 'error',
      from: { path: `${core}connection/` },
      to: { path: core, pathNot: `${core}(contract|storage|connection)/` },
    },
    {
      name: 'parts-of-the-relay-import-no-wiring',
      comment: 'The files of relay/ put the parts in its folders together. Those know only its limits.',
      severity: 'error',
      from: { path: `${core}relay/[^/]+/` },
      to: { path: `${core}relay/[^/]+$`, pathNot: `${core}relay/limits\\.ts$` },
    },
    {
      name: 'the-relay-has-one-entry',
      comment: 'Other modules use a relay through relay/index.ts, so that its stages can change freely.',
      severity: 'error',
      from: { path: `${core}(many|consumer)/` },
      to: { path: `${core}relay/`, pathNot: `${core}relay/index\\.ts$` },
    },
    {
      name: 'clients-import-the-contract-only',
      comment:
        'A client adapts a driver to the contract. It needs no use case, and no SQL except the guard around a statement.',
      severity: 'error',
      from: { path: `${core}clients/` },
      to: { path: core, pathNot: [`${core}(contract|clients)/`, `${core}storage/guarded-statement\\.ts$`] },
    },
    {
      name: 'only-the-index-imports-a-client',
      comment: 'The application chooses its database library and passes a client as an option.',
      severity: 'error',
      from: { path: core, pathNot: `${core}(clients/|index\\.ts$)` },
      to: { path: `${core}clients/` },
    },
    {
      name: 'options-import-the-contract-only',
      comment: 'Options are read before anything runs, so they depend on no running code.',
      severity: 'error',
      from: { path: `${core}options\\.ts$` },
      to: { path: core, pathNot: `${core}contract/` },
    },
    {
      name: 'use-cases-are-wired-in-one-place',
      comment:
        'Only outbox.ts, watch.ts, many and consumer wire the use cases together and only index.ts publishes them.',
      severity: 'error',
      from: { path: core, pathNot: `${core}((outbox|watch|index)\\.ts$|(many|consumer|${useCases.join('|')})/)` },
      to: { path: `${core}(${useCases.join('|')})/` },
    },
    {
      name: 'the-doctor-has-its-own-entry-point',
      comment: 'Writers and relays do not load the code that only diagnoses faults.',
      severity: 'error',
      from: { path: core, pathNot: `${core}diagnose/` },
      to: { path: `${core}diagnose/` },
    },
    {
      name: 'watching-has-its-own-entry-point',
      comment: 'Writers and relays do not load the code that samples the outbox.',
      severity: 'error',
      from: { path: core },
      to: { path: `${core}watch\\.ts$` },
    },
    {
      name: 'many-runs-relays-alone',
      comment: 'A process with many outboxes starts and stops relays, and does nothing else with an outbox.',
      severity: 'error',
      from: { path: `${core}many/` },
      to: { path: `${core}(${useCases.filter((useCase) => useCase !== 'relay').join('|')})/` },
    },
    {
      name: 'many-is-an-entry-point-of-its-own',
      comment: 'A program with one outbox does not load what serves many.',
      severity: 'error',
      from: { path: core, pathNot: `${core}many/` },
      to: { path: `${core}many/` },
    },
    {
      name: 'the-consumer-is-an-entry-point-of-its-own',
      comment: 'A program that only writes or relays events does not load the consumer.',
      severity: 'error',
      from: { path: core, pathNot: `${core}consumer/` },
      to: { path: `${core}consumer/` },
    },
    {
      name: 'the-consumer-has-its-own-inbox',
      comment: 'A consumer runs a relay and an operator. It neither enqueues events nor uses processOnce.',
      severity: 'error',
      from: { path: `${core}consumer/` },
      to: { path: `${core}(write|consume|cloudevents)/` },
    },
    {
      name: 'adapter-parts-import-the-contract-only',
      comment: 'A CloudEvents envelope needs only an event, and handlers are a publisher.',
      severity: 'error',
      from: { path: `${core}(cloudevents|handlers)/` },
      to: { path: core, pathNot: `${core}(contract|$1)/` },
    },
    {
      name: 'adapter-parts-have-their-own-entry-points',
      comment: 'The outbox works without CloudEvents and handlers, so only programs that use them load them.',
      severity: 'error',
      from: { path: core, pathNot: `${core}(cloudevents|handlers|consumer)/` },
      to: { path: `${core}(cloudevents|handlers)/` },
    },
    {
      name: 'no-module-imports-the-wiring',
      comment: 'index.ts and outbox.ts import all other modules, so importing them would create a cycle.',
      severity: 'error',
      from: { path: core, pathNot: `${core}(outbox|index)\\.ts$` },
      to: { path: `${core}(outbox|index)\\.ts$` },
    },
    {
      name: 'the-index-is-for-others',
      comment: 'An index is for other packages. Import the file that defines the name.',
      severity: 'error',
      from: { path: core },
      to: { path: `${core}((diagnose|many|cloudevents|handlers|consumer)/)?index\\.ts$` },
    },
    {
      name: 'core-only-through-its-index',
      comment: 'Code that no index exports may change without notice. Import an entry point.',
      severity: 'error',
      // Core's own tests may look inside.
      from: { pathNot: '^packages/core/' },
      to: {
        path: core,
        pathNot: `${core}(((diagnose|many|cloudevents|handlers|consumer)/)?index|watch|contract/(redact|adapter))\\.ts$`,
      },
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

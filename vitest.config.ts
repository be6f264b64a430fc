import { defineConfig, type TestProjectConfiguration } from 'vitest/config'
import { closingLine } from './test/harness/src/closing-line.ts'
import { available } from './test/harness/src/require-server.ts'
import { slowestFiles } from './test/harness/src/slowest-files.ts'

const places = ['packages/*/test', 'test', 'examples', 'benchmarks/test']
const unit = places.map((place) => `${place}/**/*.unit.test.ts`)

/** What `npm test` runs besides the unit tests. It needs no server but PostgreSQL, PgBouncer and Redis. */
const everyTime = [
  'packages/{core,cli,dashboard,telemetry,relay-memory,conformance}/test/**/*.test.ts',
  'packages/relay-{http,redis-streams}/test/conformance.test.ts',
]

/** Those of them that keep a core busy for long. `.ci/run` and the `test` of their package run them. */
const heavy = [
  'packages/core/test/{plans,cost,random-scripts,diagnose}/**/*.test.ts',
  'packages/core/test/{operate/plans,many/locked-outboxes,clients/readme-snippets}.test.ts',
  'packages/core/test/clients/from-{prisma,knex,typeorm,mikro-orm,kysely,drizzle,sequelize}.test.ts',
  'packages/cli/test/{relay-run,cold-start,prompts}.test.ts',
  'packages/dashboard/test/{browser,outage,nginx}.test.ts',
]

/** Those of them that go through long tables, start processes or wait for outages. They run where the heavy ones do. */
const thorough = [
  'packages/core/test/relay/{option-limits,schema-access,hand-changed-rows,small-pools,read-only-databases}.test.ts',
  'packages/core/test/relay/{killed-relays,crash-isolation,broken-sessions,lost-answers,missed-notifications}.test.ts',
  'packages/core/test/relay/{database-outages,disturbances,ordinary-day,remote-rows}.test.ts',
  'packages/core/test/{relay/rules,connection,many}/*.test.ts',
  'packages/core/test/{write/cheap-insert,write/serialize-writes-*,operate/verify}.test.ts',
  'packages/cli/test/{flags,verify,dashboard,runbooks,relay-*,silent-database}.test.ts',
]

/** Files that take minutes, or that search deeply what others sample. */
const nightly = [
  'test/chaos/presets.test.ts',
  'test/release/rehearsal.test.ts',
  'test/release/dockerfile.test.ts',
  'test/release/install-with-pnpm.test.ts',
  'test/release/installed-core.test.ts',
  'packages/nestjs/test/new-project.test.ts',
  'test/release/installed-dashboard.test.ts',
  'test/scenarios/brokers/kafka-cluster.test.ts',
  'packages/relay-kafka/test/lost-node.test.ts',
  'test/scenarios/examples/packed-examples.test.ts',
]

/** Hold a running system to its times, so they run last and alone: next to others they would measure those. */
const timed = ['test/scenarios/orders/scenarios.test.ts']

/** What is SQL and differs between the versions of PostgreSQL. The rest of core repeats it at night. */
const sqlOnOldest = ['statements', 'migrations'].map((part) => `packages/core/test/${part}/**/*.test.ts`)
const moreOnOldest = ['operate', 'consume'].map((part) => `packages/core/test/${part}/**/*.test.ts`)

/** These files start a Redis as they are loaded, so none of their tests could skip itself. */
const withoutRedis = available('redis', { own: true }) ? [] : ['packages/relay-redis-streams/test/**']

/** Projects with the same turn run together. Quick tests mostly wait for leases and retries, so two cores can serve four. */
const turns = {
  quick: { maxWorkers: 4, sequence: { groupOrder: 1 } },
  busy: { maxWorkers: 2, sequence: { groupOrder: 2 } },
  alone: { maxWorkers: 1, sequence: { groupOrder: 3 } },
}
type Turn = typeof turns.quick

/** A project whose files share one PostgreSQL. */
function withPostgres(
  name: string,
  include: readonly string[],
  { exclude = [], setup = [], turn = turns.busy }: { exclude?: string[]; setup?: string[]; turn?: Turn } = {},
): TestProjectConfiguration {
  return {
    extends: true,
    test: {
      name,
      include: [...include],
      exclude: ['**/node_modules/**', ...unit, ...withoutRedis, ...exclude],
      globalSetup: ['test/harness/src/global-setup.ts', ...setup],
      ...turn,
    },
  }
}

export default defineConfig({
  // Workspace packages are run from their sources, so that tests need no build.
  ssr: { resolve: { conditions: ['@inorder/source'] } },
  test: {
    reporters: ['default', slowestFiles(), closingLine()],
    // A worker keeps its process for all its files. Loading everything again for each one costs as much as a third of the
    // unit tests.
    isolate: false,
    // A test that passes on the second try is a broken test.
    retry: 0,
    // Ends a test that hangs. Tests that only work hard took 60 s while other processes kept both cores busy.
    testTimeout: 120_000,
    // On a busy machine Kafka alone takes 35 s to make its keys, format its storage and start.
    hookTimeout: 180_000,
    teardownTimeout: 30_000,
    // The default is one second, and a single command of a busy server can take longer.
    expect: { poll: { timeout: 20_000 } },
    // Without other words `npm test` runs the first two, `.ci/run` all but the nightly ones: see tools/test.mjs.
    projects: [
      { extends: true, test: { name: 'unit', include: unit, ...turns.quick } },
      withPostgres('integration', everyTime, { exclude: [...heavy, ...thorough], turn: turns.quick }),
      withPostgres('thorough', thorough, { exclude: heavy, turn: turns.quick }),
      withPostgres('heavy', heavy),
      withPostgres(
        'scenarios',
        places.map((place) => `${place}/**/*.test.ts`),
        { exclude: [...everyTime, ...nightly, ...timed] },
      ),
      withPostgres('nightly', nightly, { setup: ['test/release/build-first.ts'] }),
      withPostgres('nightly-timed', timed, { turn: turns.alone }),
      ...(available('postgres-14', { own: true })
        ? [withPostgres('postgres-14', sqlOnOldest), withPostgres('nightly-postgres-14', moreOnOldest)]
        : []),
    ],
  },
})

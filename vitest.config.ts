import { defineConfig, type TestProjectConfiguration } from 'vitest/config'
import { BaseSequencer, type TestSpecification } from 'vitest/node'
import { closingLine } from './test/harness/src/closing-line.ts'
import { progressLines } from './test/harness/src/progress-lines.ts'
import { available } from './test/harness/src/require-server.ts'
import { slowestFiles } from './test/harness/src/slowest-files.ts'

// The name of a file decides its tier. `npm test` and `.ci/run` run `*.unit.test.ts` and plain `*.test.ts`. The release run has
// `*.release.test.ts`.
const named = (ending: string): string[] =>
  ['packages/*/test', 'test', 'examples', 'benchmarks/test'].map((place) => `${place}/**/*${ending}`)
const [unit, release] = [named('.unit.test.ts'), named('.release.test.ts')]

/** It holds a running system to its times, so it runs last and alone: next to others it would measure those. */
const timed = ['test/scenarios/orders/scenarios.release.test.ts']

/** What is SQL and differs between the versions of PostgreSQL. */
const onOldest = [
  'packages/core/test/{relay/statements,postgres/migrations,consumer/process-once}/*.test.ts',
  'packages/core/test/operate/{,actions/,inspect/,verify/,why/}*.test.ts',
  'packages/core/test/consumer/handle/handler-relay.test.ts',
]

/** These files start a Redis as they are loaded, so none of their tests could skip itself. */
const withoutRedis = available('redis', { own: true }) ? [] : ['packages/relay-redis-streams/test/**']

/** Projects with the same turn run together. Tests mostly wait for leases and retries, so two cores can serve several. */
const turns = {
  quick: { maxWorkers: 4, sequence: { groupOrder: 1 } },
  busy: { maxWorkers: 4, sequence: { groupOrder: 2 } },
  alone: { maxWorkers: 1, sequence: { groupOrder: 3 } },
}

/** A project whose files share one PostgreSQL. */
function withPostgres(name: string, include: string[], exclude: string[], turn: object): TestProjectConfiguration {
  const globalSetup = ['test/harness/src/global-setup.ts']
  return {
    extends: true,
    test: {
      name,
      include,
      exclude: ['**/node_modules/**', ...unit, ...withoutRedis, ...exclude],
      globalSetup,
      ...turn,
    },
  }
}

/** The release run repeats these tests with other settings. They mostly wait, so they share the workers of the release tests. */
const repeatedForRelease = [
  withPostgres('release-rabbitmq-4', ['packages/relay-rabbitmq/test/*.test.ts'], release, turns.busy),
  // The conformance suite covers both clients of Kafka in every run.
  withPostgres('release-platformatic', ['packages/relay-kafka/test/*.test.ts'], ['**/conformance.test.ts'], {
    ...turns.busy,
    env: { INORDER_KAFKA_CLIENT: 'platformatic' },
  }),
  withPostgres('release-scripts', ['packages/core/test/relay/random-scripts/model*.test.ts'], [], {
    ...turns.busy,
    env: { INORDER_SCRIPTS_MINUTES: process.env.INORDER_SCRIPTS_MINUTES ?? '5' },
  }),
]

/** These files are small but take minutes. The longest come first. */
const longFiles = [
  /packed-examples|random-scripts\/model|effects\/short/,
  /(new-project|presets|effects\/brokers|rehearsal)\.release/,
  /(\/(chaos|install)\/.*|tutorial|brokers\/outage)\.release/,
]

/**
 * Vitest starts large files first, so the long files would end long after all others. They also need the most CPU, and would starve
 * each other if they started together. So each long file is followed by three other files, which mostly wait.
 */
class LongFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files)
    const long = new Set(longFiles.flatMap((pattern) => sorted.filter(({ moduleId }) => pattern.test(moduleId))))
    const others = sorted.filter((file) => !long.has(file))
    return [...long].flatMap((file) => [file, ...others.splice(0, 3)]).concat(others)
  }
}

export default defineConfig({
  // Workspace packages are run from their sources, so that tests need no build.
  ssr: { resolve: { conditions: ['@inorder/source'] } },
  test: {
    // Only a test that fails shows its name and its logs. With INORDER_TEST_LOGS=all, every test does.
    reporters: [
      process.env.INORDER_TEST_LOGS === 'all' ? 'verbose' : 'minimal',
      progressLines(),
      slowestFiles(),
      closingLine(),
    ],
    setupFiles: ['test/harness/src/capture-warnings.ts'],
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
    sequence: { sequencer: LongFirst },
    projects: [
      { extends: true, test: { name: 'unit', include: unit, ...turns.quick } },
      withPostgres('integration', named('.test.ts'), release, turns.quick),
      withPostgres('release', release, timed, turns.busy),
      ...(process.env.INORDER_RELEASE_RUN === undefined ? [] : repeatedForRelease),
      withPostgres('release-timed', timed, [], turns.alone),
      ...(available('postgres-14', { own: true })
        ? [withPostgres('release-postgres-14', onOldest, [], turns.busy)]
        : []),
    ],
  },
})

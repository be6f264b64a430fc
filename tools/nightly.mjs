// `npm run nightly` is the release run, for a commit that has passed `.ci/run`. `npm run nightly -- PART` runs one part, with its
// options.
import { readdirSync } from 'node:fs'
import { runParts } from './run-parts.mjs'

const kafka = 'packages/relay-kafka/test'
/** The conformance suite and the unit tests cover both clients in every run. */
const onOneClient = readdirSync(new URL(`../${kafka}`, import.meta.url))
  .filter((file) => /(?<!unit|conformance)\.test\.ts$/.test(file))
  .map((file) => `${kafka}/${file}`)

/** `.ci/run` has already tested the RabbitMQ of the operating system. */
const withRabbitMq4 = { INORDER_RABBITMQ_MAJOR: '4', ...process.env }

// The longest part comes last, so that the others report early.
runParts('nightly', {
  checks: { does: 'the tarballs and the site', run: ['tools/check.mjs', 'packages', 'docs'] },
  released: {
    does: "the latest release's own tests against today's sources",
    run: ['test/compatibility/released-tests.ts'],
  },
  mutants: {
    does: 'makes one line of the engine wrong at a time; a test must fail',
    run: ['test/mutants/mutants.ts'],
    hasOptions: true,
  },
  scripts: {
    does: 'checks relays against a model with random scripts, for 3 minutes',
    run: ['tools/test.mjs', 'packages/core/test/relay/random-scripts/model'],
    env: { INORDER_SCRIPTS_MINUTES: '3', ...process.env },
  },
  kafka: {
    does: 'the tests of the Kafka adapter, with its second client',
    run: ['tools/test.mjs', ...onOneClient],
    env: { INORDER_KAFKA_CLIENT: 'platformatic', ...process.env },
  },
  'node-24': { does: 'npm test on Node 24, with RabbitMQ 4', run: ['tools/test-on-node-24.ts'], env: withRabbitMq4 },
  tests: {
    does: 'every *.release.test.ts with RabbitMQ 4, and the SQL on PostgreSQL 14',
    run: ['tools/test.mjs', '--project=release*'],
    env: withRabbitMq4,
  },
  effects: {
    does: 'on request: the full campaign from commit to effect: -- effects redis',
    run: ['test/chaos/chaos.ts', 'effects'],
    hasOptions: true,
    onRequest: true,
  },
  deployments: {
    does: 'on request: the full campaign that deploys and rolls back versions of a consumer',
    run: ['test/chaos/chaos.ts', 'deployments'],
    hasOptions: true,
    onRequest: true,
  },
  newcomer: {
    does: 'on request: the commands of the README and of one example, in a fresh clone',
    run: ['tools/newcomer.ts', '--examples=redis-streams'],
    onRequest: true,
  },
  orders: {
    does: 'on request: plays a fault on the orders example: -- orders broker-down',
    run: ['test/scenarios/orders/scenario.ts'],
    onRequest: true,
  },
  rehearsal: { does: 'on request: a release on its own registry', run: ['test/install/rehearsal.ts'], onRequest: true },
})

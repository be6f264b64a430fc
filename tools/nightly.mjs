// `npm run nightly` runs tests that take too long for every change. `npm run nightly -- PART` runs one part, with its options.
import { runParts } from './run-parts.mjs'

runParts('nightly', {
  tests: {
    does: 'test files that take minutes: campaigns, a release, every example packed',
    run: ['tools/test.mjs', '--project=nightly*'],
  },
  scripts: {
    does: 'checks relays against a model with random scripts, for 5 minutes',
    run: ['tools/test.mjs', '--project=heavy', 'packages/core/test/random-scripts'],
    env: { INORDER_SCRIPTS_MINUTES: '5', ...process.env },
  },
  kafka: {
    does: 'what Kafka can do to a publisher, with its second client',
    run: ['tools/test.mjs', 'packages/relay-kafka/test', 'brokers/kafka-cluster', 'brokers/outage'],
    env: { INORDER_KAFKA_CLIENT: 'platformatic', ...process.env },
  },
  effects: {
    does: 'the campaign from commit to effect on each broker: -- effects redis',
    run: ['test/chaos/chaos.ts', 'effects'],
  },
  deployments: {
    does: 'the campaign that deploys and rolls back versions of a consumer',
    run: ['test/chaos/chaos.ts', 'deployments'],
  },
  mutants: { does: 'makes one line of the engine wrong at a time; a test must fail', run: ['test/mutants/mutants.ts'] },
  newcomer: {
    does: 'the commands of the README and of one example, in a fresh clone',
    run: ['tools/newcomer.ts', '--examples=redis-streams'],
  },
  orders: {
    does: 'plays a fault on the orders example: -- orders broker-down',
    run: ['test/scenarios/orders/scenario.ts'],
    onRequest: true,
  },
  rehearsal: { does: 'a release on its own registry', run: ['test/release/rehearsal.ts'], onRequest: true },
})

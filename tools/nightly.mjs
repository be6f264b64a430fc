// `npm run nightly` is the release run, for a commit that has passed `.ci/run`. `npm run nightly -- PART` runs one part, with its
// options.
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { runParts } from './run-parts.mjs'

// The first part that needs the tarballs packs them into this folder, and later parts reuse them.
const packedOnce = { INORDER_TARBALLS: mkdtempSync(join(tmpdir(), 'inorder-tarballs-')) }
process.on('exit', () => rmSync(packedOnce.INORDER_TARBALLS, { recursive: true, force: true }))

// The longest part comes last, so that the others report early.
runParts('nightly', {
  checks: { does: 'the tarballs and the site', run: ['tools/check.mjs', 'packages', 'docs'], env: packedOnce },
  released: {
    does: "the latest release's own tests against today's sources",
    run: ['test/compatibility/released-tests.ts'],
  },
  mutants: {
    does: 'makes one line of the engine wrong at a time; a test must fail',
    run: ['test/mutants/mutants.ts'],
    hasOptions: true,
  },
  tests: {
    does: 'on Node 24: every *.release.test.ts, scripts, kafka, RabbitMQ 4 and the SQL on PostgreSQL 14',
    run: ['tools/release-tests.ts'],
    env: packedOnce,
  },
  scripts: {
    does: 'a part of tests: checks relays against a model with random scripts, for 5 minutes',
    run: ['tools/release-tests.ts', '--project=release-scripts'],
    onRequest: true,
  },
  kafka: {
    does: 'a part of tests: the tests of the Kafka adapter, with its second client',
    run: ['tools/release-tests.ts', '--project=release-platformatic'],
    onRequest: true,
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

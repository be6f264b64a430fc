import { projectsOf, projectsOfMutants } from '../../test/tiers/projects.ts'

/** What `npm run nightly -- NAME` runs. */
export interface Command {
  readonly about: string
  /** A program of this repository, and its arguments. */
  readonly run: readonly string[]
  readonly env?: Readonly<Record<string, string>>
}

/** A part of the release run. Every file of the repository is its input, except the pages and tests that it does not read. */
export interface Part extends Command {
  readonly readsPages?: boolean
  /** Whether the part runs a test file that belongs to this project of vitest. */
  readonly runs?: (project: string, path: string) => boolean
}

const releaseTests = (name: string): Pick<Part, 'run' | 'runs'> => ({
  run: ['tools/release-tests.ts', `--project=release-${name}*`],
  runs: (project) => project.startsWith(`release-${name}`),
})

/** The parts take turns in this order, because each of them keeps all cores busy. */
export const parts: Readonly<Record<string, Part>> = {
  packages: {
    about: 'Packs each package, and checks its tarball.',
    run: ['tools/check.mjs', 'packages'],
    readsPages: true,
  },
  docs: { about: 'Builds the site.', run: ['docs/build.mjs'], readsPages: true },
  guides: { about: 'Runs the guides and the alert rules as printed.', ...releaseTests('guides'), readsPages: true },
  installs: {
    about: 'Installs the tarballs as a user would, and runs the examples.',
    ...releaseTests('installs'),
    readsPages: true,
  },
  core: { about: 'Runs the release tests of core.', ...releaseTests('core') },
  adapters: { about: 'Runs the release tests of the adapters and their brokers.', ...releaseTests('adapters') },
  rest: { about: 'Runs the release tests of the other packages, and the scenarios.', ...releaseTests('rest') },
  versions: {
    about: "Repeats tests on PostgreSQL 14, on Redis 6.2, on RabbitMQ 4, and with Kafka's second client.",
    ...releaseTests('versions'),
  },
  model: {
    about: 'Checks relays against a model, with its fixed seeds and then new seeds, for 5 minutes.',
    ...releaseTests('model'),
    env: { INORDER_SCRIPTS_MINUTES: '5' },
  },
  campaigns: { about: 'Plays the fault campaigns, and writes test/chaos/campaigns.md.', ...releaseTests('campaigns') },
  'orders-system': { about: 'Plays every fault on the orders example.', ...releaseTests('orders') },
  mutants: {
    about: 'Makes one line of the engine wrong at a time, and expects a test to fail.',
    run: ['test/mutants/mutants.ts'],
    runs: (project, path) => projectsOfMutants.includes(project) && path.startsWith('packages/core/'),
  },
  released: {
    about: "Runs the latest release's own tests against today's sources.",
    run: ['test/compatibility/released-tests.ts'],
  },
}

/** These commands are not parts of the release run, and run only when somebody names them. */
export const onRequest: Readonly<Record<string, Command>> = {
  kafka: {
    about: "Runs only the tests with Kafka's second client.",
    run: ['tools/release-tests.ts', '--project=release-versions-platformatic'],
  },
  effects: {
    about: 'Plays the full campaign from commit to effect: -- effects redis',
    run: ['test/chaos/chaos.ts', 'effects'],
  },
  deployments: {
    about: 'Plays the full campaign that deploys and rolls back versions of a consumer.',
    run: ['test/chaos/chaos.ts', 'deployments'],
  },
  orders: {
    about: 'Plays one fault on the orders example: -- orders broker-down',
    run: ['test/scenarios/orders/scenario.ts'],
  },
  rehearsal: { about: 'Rehearses a release on a private registry.', run: ['test/install/rehearsal.ts'] },
}

/** The run writes these files itself, so they must not make it start again. */
const outputs = /^(test\/chaos\/campaigns\.md$|docs\/(reference\/api|\.vitepress\/cache)\/)/
/** Many tests take their grants from SECURITY.md, and the reports in api/ are not written for readers of the manual. */
const pages = /^(?!SECURITY\.md$|api\/).*\.(md|png|svg)$/

/** Whether a change of this file can change the outcome of the part. The path is relative to the repository. */
export function isInputOf({ readsPages = false, runs = () => false }: Part, path: string): boolean {
  if (outputs.test(path)) return false
  if (pages.test(path)) return readsPages
  // A sample that shows how to test belongs to no project. Pages print it, and other tests run it.
  const projects = path.endsWith('.test.ts') ? projectsOf(path) : []
  return projects.length === 0 || projects.some((project) => runs(project, path))
}

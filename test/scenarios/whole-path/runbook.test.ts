import { available } from '@inorder/harness'
import { Redis } from 'ioredis'
import { expect, onTestFinished, test } from 'vitest'
import { printedPage, shownOutput } from '../../docs/printed-page.ts'
import { deployBug } from './incidents.ts'
import { eventually, openPath, type PathFixture } from './path-fixture.ts'

// test/docs/recover follows this page's rule for missing events and restores to its end.
const page = printedPage('docs/manual/8-when-something-is-wrong.md')

interface PrintedIncident {
  readonly heading: string
  /** The orders that the incident delays. */
  readonly keys: readonly string[]
  /** Causes the incident. It returns what the reader does after the printed commands. */
  readonly cause: (path: PathFixture) => Promise<() => unknown>
}

const printedIncidents: readonly PrintedIncident[] = [
  {
    heading: 'A handler has a bug',
    keys: ['7', '8'],
    async cause(path) {
      const deployFix = deployBug(path)
      const operator = path.consumer.operator({ actor: 'jane' })
      for (const key of ['7', '8']) {
        const [eventId = ''] = await path.order(key)
        await eventually(async () => expect(await operator.why({ eventId })).toMatchObject({ state: 'held' }))
      }
      deployFix()
      return () => undefined
    },
  },
  {
    heading: 'The broker is down',
    keys: ['7'],
    async cause({ redis, order }) {
      await redis.kill()
      await order('7')
      return () => redis.restart()
    },
  },
  {
    heading: 'A consumer has stopped',
    keys: ['7'],
    async cause({ consumer, order }) {
      await consumer.stop()
      await order('7')
      return () => consumer.start()
    },
  },
  {
    heading: 'An event is missing',
    keys: ['9'],
    async cause(path) {
      const { consumer, relay, redis, order } = path
      await consumer.stop()
      await order('9')
      await relay.drain()
      const stranger = new Redis(redis.url)
      await stranger.xtrim('orders', 'MAXLEN', 0).finally(() => stranger.disconnect())
      await consumer.start()
      return () => path.paste('npx @inorder/cli repair --consumer billing --yes')
    },
  },
]

test.skipIf(!available('redis', { own: true })).each(printedIncidents)(
  'the incident $heading goes as the manual shows',
  async ({ heading, keys, cause }) => {
    const disposal = new AsyncDisposableStack()
    onTestFinished(() => disposal.disposeAsync())
    const path = await openPath(disposal, { backoffMinMs: 1, backoffMaxMs: 1 })
    const cure = await cause(path)

    const steps = page.section(heading).steps()
    expect(steps).not.toEqual([])
    for (const { commands, output = 'a missing block' } of steps) {
      const run = async (): Promise<void> => {
        const { stdout, stderr } = await path.paste(commands.replace('npx @inorder/cli', 'npx @inorder/cli --yes'))
        expect(stderr + stdout).toMatch(shownOutput(output))
      }
      await (commands.includes('requeue') ? run() : eventually(run))
    }
    await cure()
    for (const key of keys)
      await eventually(async () => expect(await path.effectsOf(key)).toEqual(['order.paid', 'order.shipped']))
  },
)

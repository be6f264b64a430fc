import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import { extractCommit } from '@inorder/harness'
import { expect, onTestFinished, test } from 'vitest'
import type * as templates from '../../packages/cli/src/config-template.ts'
import { folderWithConfig, startInorder } from '../../packages/cli/test/program.ts'
import { freshOutbox } from '../../packages/core/test/support/fresh-outbox.ts'
import { hasReleasedCores } from '../chaos/released-core.ts'

/** This is the last release whose `init` wrote a reader, and shards for RabbitMQ. */
const release = '961128e0'

/** Appended to a file, this prints what its options mean. Creating a publisher or a reader opens no connection. */
const report = `
const destination = config.relay.publisher().destination({ topic: 'orders', key: 'order-7' })
console.log('means', destination, config.reader().name)
export default config`

test.skipIf(!hasReleasedCores()).each([
  ['kafka', 'orders'],
  ['sqs-fifo', 'orders.fifo'],
  ['rabbitmq', 'events/orders.2'],
  ['redis-streams', 'orders'],
] as const)(
  'the file that init of 0.6 wrote for %s still loads, keeps its reader, and publishes to %s',
  async (broker, destination) => {
    const source = 'packages/cli/src/config-template.ts'
    const folder = await extractCommit(release, source)
    onTestFinished(() => rm(folder, { recursive: true }))
    const { configFor } = (await import(join(folder, source))) as typeof templates
    const project = folderWithConfig(configFor(broker).replace('export default', 'const config =') + report)

    const { how, stdout, stderr } = await startInorder(
      ['--url', await freshOutbox(), 'relay', 'run', '--dry-run'],
      project,
    ).end

    expect(how, stderr).toBe(0)
    expect(stdout).toContain(`means ${destination} ${broker}\n`)
  },
)

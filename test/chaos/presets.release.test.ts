import { available } from '@inorder/harness'
import { describe, expect, test } from 'vitest'
import { neededServers } from './fixture-options.ts'
import { patience, play } from './play.ts'
import { presets } from './presets.ts'
import { hasReleasedCores } from './released-core.ts'

// Runs each preset for a few seconds. `npm run campaign` runs them for longer. effects/brokers.release.test.ts has the brokers
// that start slowly.

const hardForm = ['--publisher', 'redis', '--kill', '--lost-acks', '3']
const campaigns = presets
  .filter(({ fails, name }) => fails !== true && !/^(kafka|rabbitmq|sqs)/.test(name))
  .map(({ name, fixture = {} }) => ({
    name,
    args: name === 'quick' ? hardForm : ['--minutes', '0.1'],
    servers: neededServers(name === 'quick' ? { broker: 'redis' } : fixture),
    released: fixture.released === true,
  }))

describe.each(campaigns)('under the faults of $name', ({ name, args, servers, released }) => {
  test.skipIf(!servers.every((server) => available(server, { own: true })) || (released && !hasReleasedCores()))(
    'nothing is lost, out of order or duplicated without a reason',
    { timeout: patience },
    async () => {
      const verdict = await play(0, name, ...args)
      expect(verdict.events).toBeGreaterThan(100)
      expect(verdict.faults).not.toEqual({})
    },
  )
})

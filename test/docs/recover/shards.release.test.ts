import { expect, test } from 'vitest'
import { published } from '../../../packages/cli/test/both-ends.ts'
import { shardedEnds } from '../../../packages/cli/test/sharded-ends.ts'
import { effect } from '../../../packages/core/test/support/consumer-fixture.ts'
import { printedPage } from '../printed-page.ts'

const guide = printedPage('docs/topics/beyond-one-server.md')

test.each([
  ['by outbox', ['0', '1'], ['2']],
  ['by topic', ['0'], ['1', '2']],
  ['by a hash of the key', ['0', '2'], ['1']],
])('the guide repairs a sharded consumer that is routed %s', async (rule, ...expected) => {
  const { shops, billing, env, cli, writeRoute } = await shardedEnds(3)
  const inboxes = Object.values(billing)
  const replicas = await Promise.all(inboxes.map((each) => each.started({ handlers: { placed: effect } })))
  for (const [index, { insert }] of shops.entries())
    await insert(1, {
      ...published,
      topic: index === 0 ? `'orders'` : `'refunds'`,
      key: `'${index}'`,
      payload: `'${index}'`,
    })
  const urls = [...shops, ...inboxes].map(({ url }) => url)
  const script = guide
    .section('Verify and repair shards')
    .blocks('sh')
    .join('\n')
    .replaceAll(/\$\w+/g, () => urls.shift() ?? '')
  for (const name of Object.keys(env)) env[name] = new RegExp(`export ${name}="(.*)"`).exec(script)?.[1]
  // These inboxes have received nothing, so nothing proves which topics they read.
  const commands = script.match(/(?<=npx @inorder\/cli ).*/g) ?? []
  const [verify = '', repair = ''] = commands.map((line) => `${line} --topic orders refunds`)
  const route = new RegExp(`${rule} \\| \`export default (.*?)\``).exec(guide.text)?.[1] ?? ''
  writeRoute('route-billing.mjs', `${route}\nconst hash = Number`)

  // Empty inboxes may have replaced retired inboxes, so the operator must confirm that there are no others.
  const refused = await cli(`${repair} --yes`)
  expect(refused.stderr).toMatch(/lacks the oldest.*Nothing was changed.*add --trust-inboxes/)
  expect(refused.code).toBe(1)
  expect((await cli(`${repair} --yes --trust-inboxes`)).stdout).toContain('3 events copied')
  for (const replica of replicas) await replica.drain()
  expect(await Promise.all(inboxes.map(async (each) => (await each.effects()).sort()))).toEqual(expected)
  expect((await cli(verify)).stdout).toContain('billing: verified: 3 events')
})

import { expect } from 'vitest'
import { inorder } from '../../../packages/cli/test/terminal.ts'
import type { ConsumerFixture } from './consumer-fixture.ts'
import type { ShopFixture } from './shop-fixture.ts'

/** Kafka can report one loss for each of up to seven partitions. */
const mostActions = 12

/**
 * Plays an operator who does not know what has happened. The operator reads `verify` and `status`, does the first thing that they
 * advise, and reads them again until both are content. Returns what was done, which is nothing if the tools raised no alarm.
 */
export async function followAdvice(shop: ShopFixture, consumer: ConsumerFixture): Promise<string[]> {
  const { name, url } = consumer.deployment
  const done: string[] = []
  let transcript = ''

  async function run(command: string, ...more: string[]): Promise<{ code: number; text: string }> {
    const env = { DATABASE_URL: shop.url, INORDER_CONSUMERS: `${name}=${url}` }
    const { code, stdout, stderr } = await inorder([...command.split(' '), ...more], { env })
    transcript += `\n$ npx @inorder/cli ${command}\n${stdout}${code > 1 ? stderr : ''}`
    return { code, text: stdout }
  }

  for (;;) {
    await consumer.settle()
    const verify = await run(`verify --consumer ${name} --grace 0 --limit 3`)
    const status = await run(`status --consumer ${name}`)
    if (verify.code === 0 && verify.text.includes(`${name}: verified:`) && /^healthy /m.test(status.text)) return done
    const action = firstAdvice(verify.text + status.text, name)
    if (action === undefined || done.length === mostActions)
      throw new Error(`The advice of the tools did not bring ${name} back:\n${transcript}`)
    const reset = action.startsWith('backfill') ? ['--reset', 'truncate invoice_lines, order_states'] : []
    expect((await run(`${action} --yes`, ...reset)).code, transcript).toBe(0)
    done.push(action.replace(/ .*/, ''))
  }
}

/** The shop's outbox has an event for every change, so the advice lets a backfill leave out its query. */
function firstAdvice(text: string, name: string): string | undefined {
  if (/waits for a backfill|Later events of their keys are held[^]*? run a backfill/.test(text))
    return `backfill --consumer ${name} --topic orders`
  const [, command] = /^ +npx @inorder\/cli ((?:repair|replay|requeue|discard) .*)/m.exec(text) ?? []
  return command
}

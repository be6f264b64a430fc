import { describe, expect, test } from 'vitest'
import type { HttpEndpoint } from '../src/index.ts'
import { publish, publisherFor, receiverFor, secrets } from './fixture.ts'
import type { Receiver } from './receiver.ts'

const [first, second] = ['first', 'second'].map((eventId) => ({ eventId }))

/** The ids in the order in which a receiver has processed them. It processes its first request when `goOn` is called. */
function slowToBegin(receiver: Receiver): { readonly processed: unknown[]; readonly goOn: () => void } {
  const processed: unknown[] = []
  let goOn = (): void => undefined
  const begun = new Promise<void>((resolve) => (goOn = resolve))
  receiver.reply = async ({ headers }) => {
    if (receiver.requests.length === 1) await begun
    processed.push(headers['webhook-id'])
    return { status: 200 }
  }
  return { processed, goOn: () => goOn() }
}

describe('the order of a key', () => {
  // Documented for HTTP: The endpoint is slower than the timeout.
  // Documented for HTTP: A relay freezes, and another relay takes over.
  test.each(['the same relay', 'another relay'])(
    'has a late duplicate with the same id when a slow request is followed by those of %s',
    async (who) => {
      const receiver = await receiverFor()
      const { processed, goOn } = slowToBegin(receiver)
      const slow = await publisherFor(receiver.url, { timeoutMs: 200 })
      expect(await publish(slow, first)).toMatchObject({ failure: { kind: 'unknown' } })
      const next = who === 'another relay' ? await publisherFor(receiver.url) : slow
      for (const event of [first, second]) expect(await publish(next, event)).toMatchObject({ acknowledged: 1 })
      goOn()
      await expect.poll(() => processed).toEqual(['first', 'second', 'first'])
    },
  )

  // Documented for HTTP: The endpoint answers before it has processed the event.
  test('is lost by a receiver that answers before it has processed the event', async () => {
    const receiver = await receiverFor()
    const { processed, goOn } = slowToBegin(receiver)
    const process = receiver.reply
    receiver.reply = (request) => {
      void process(request)
      return { status: 202 }
    }
    const publisher = await publisherFor(receiver.url)
    for (const event of [first, second]) expect(await publish(publisher, event)).toMatchObject({ acknowledged: 1 })
    goOn()
    await expect.poll(() => processed).toEqual(['second', 'first'])
  })

  // Documented for HTTP: The URL of an endpoint changes.
  test('does not hold between the receivers of an old and a new URL', async () => {
    const [old, current] = [await receiverFor(), await receiverFor()]
    const { processed, goOn } = slowToBegin(old)
    let endpoint: HttpEndpoint = { url: old.url, secrets }
    const publisher = await publisherFor('', { timeoutMs: 200, endpoint: () => endpoint })
    expect(await publish(publisher, first)).toMatchObject({ failure: { kind: 'unknown' } })
    endpoint = { url: current.url, secrets }
    for (const event of [first, second]) expect(await publish(publisher, event)).toMatchObject({ acknowledged: 1 })
    expect(processed).toEqual([])
    goOn()
    await expect.poll(() => processed).toEqual(['first'])
  })
})

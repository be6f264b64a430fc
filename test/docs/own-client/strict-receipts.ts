import { once } from 'node:events'
import { createServer, type IncomingMessage } from 'node:http'
import type { AddressInfo } from 'node:net'
import { text } from 'node:stream/consumers'

export interface StrictReceipts extends AsyncDisposable {
  readonly endpoint: string
  /** Whether the visibility timeout of a message that was received here has ended. */
  hasExpired(): boolean
  refusals(): number
}

const json = { 'content-type': 'application/x-amz-json-1.0' }

/**
 * A stand-in for one behaviour of AWS that the emulators lack: a FIFO queue refuses to delete a message after its visibility timeout.
 * It passes all other requests on to the emulator.
 */
export async function startStrictReceipts(emulator: string, visibilityMs: number): Promise<StrictReceipts> {
  const expiries = new Map<string, number>()
  let refusals = 0

  async function answer(request: IncomingMessage): Promise<{ status: number; body: string }> {
    const [body, action] = [await text(request), String(request.headers['x-amz-target'])]
    const { ReceiptHandle: receipt = '' } = JSON.parse(body) as { ReceiptHandle?: string }
    if (action.endsWith('.DeleteMessage') && performance.now() > (expiries.get(receipt) ?? Infinity)) {
      refusals += 1
      const message = `Value ${receipt} for parameter ReceiptHandle is invalid. Reason: The receipt handle has expired.`
      return { status: 400, body: JSON.stringify({ __type: 'InvalidParameterValue', message }) }
    }
    const response = await fetch(emulator, { method: 'POST', body, headers: { ...json, 'x-amz-target': action } })
    // The client sends its further requests to the address in a queue's URL.
    const reply = (await response.text()).replaceAll(/http:\/\/[\w.]+:\d+/g, `http://${String(request.headers.host)}`)
    const { Messages = [] } = JSON.parse(reply || '{}') as { Messages?: { ReceiptHandle: string }[] }
    for (const { ReceiptHandle } of Messages) expiries.set(ReceiptHandle, performance.now() + visibilityMs)
    return { status: response.status, body: reply }
  }

  const server = createServer((request, response) => {
    answer(request).then(
      ({ status, body }) => response.writeHead(status, json).end(body),
      () => response.destroy(),
    )
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return {
    endpoint: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    hasExpired: () => [...expiries.values()].some((at) => at < performance.now()),
    refusals: () => refusals,
    async [Symbol.asyncDispose]() {
      server.close().closeAllConnections()
      await once(server, 'close')
    },
  }
}

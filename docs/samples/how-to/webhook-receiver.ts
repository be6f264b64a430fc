import { createServer, type IncomingMessage, type Server } from 'node:http'
import { buffer } from 'node:stream/consumers'
import { Webhook } from 'standardwebhooks'

/** `accept` is the customer's own function. It processes an event, unless it has processed that id before. */
export function webhookServer(secret: string, accept: (id: string, event: unknown) => Promise<void>): Server {
  const webhook = new Webhook(secret)

  async function handle(request: IncomingMessage): Promise<number> {
    const headers = request.headers as Record<string, string>
    const body = await buffer(request)
    try {
      webhook.verify(body, headers)
    } catch {
      return 401
    }
    const event: unknown = body.length === 0 ? null : JSON.parse(body.toString())
    await accept(headers['webhook-id'] ?? '', event)
    return 204
  }

  return createServer((request, response) => {
    void handle(request)
      .catch(() => 500)
      .then((status) => response.writeHead(status).end())
  })
}

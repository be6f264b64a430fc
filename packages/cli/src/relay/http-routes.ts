import { once } from 'node:events'
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import type { HttpAddress } from '../config.ts'
import { CliError, exitCodes } from '../io.ts'
import { messageOf } from '../message-of.ts'
import type { Probe } from './probes.ts'

export interface Answer {
  readonly status: number
  readonly contentType: string
  readonly body: string
}

/** The answers, by path. */
export type Routes = Readonly<Record<string, () => Answer | Promise<Answer>>>

export interface HttpServer extends AsyncDisposable {
  readonly url: string
}

/** 200 or 503, with the results of the checks. */
export function probeAnswer(probe: Probe): Answer {
  return { status: probe.ok ? 200 : 503, contentType: 'application/json', body: `${JSON.stringify(probe)}\n` }
}

export const defaultHost = '0.0.0.0'

/** Answers GET and HEAD of the routes. @throws CliError when it cannot listen there. */
export async function listen({ port, host = defaultHost }: HttpAddress, routes: Routes): Promise<HttpServer> {
  const server = createServer((request, response) => {
    void respond(request, response, routes)
  })
  server.listen(port, host)
  await once(server, 'listening').catch((error: unknown) => {
    const code = (error as { code?: string }).code
    const why = code === 'EADDRINUSE' ? 'another process uses the port' : messageOf(error)
    throw new CliError(
      `Cannot listen on ${host}:${port}, http of the configuration: ${why}. Choose another port.`,
      exitCodes.finding,
    )
  })
  const address = server.address() as AddressInfo
  return {
    url: `http://${address.family === 'IPv6' ? `[${address.address}]` : address.address}:${address.port}`,
    async [Symbol.asyncDispose]() {
      const closed = once(server, 'close')
      server.close()
      server.closeAllConnections()
      await closed
    },
  }
}

async function respond(request: IncomingMessage, response: ServerResponse, routes: Routes): Promise<void> {
  const answer = await answerOf(request, routes)
  response.writeHead(answer.status, {
    'content-type': answer.contentType,
    'content-length': Buffer.byteLength(answer.body),
    'cache-control': 'no-store',
    ...(answer.status === 405 ? { allow: 'GET, HEAD' } : {}),
  })
  response.end(request.method === 'HEAD' ? undefined : answer.body)
}

async function answerOf({ method, url = '/' }: IncomingMessage, routes: Routes): Promise<Answer> {
  const [path = '/'] = url.split('?')
  const route = Object.hasOwn(routes, path) ? routes[path] : undefined
  if (route === undefined) return plain(404, `Not found. Use ${Object.keys(routes).join(', ')}.`)
  if (method !== 'GET' && method !== 'HEAD') return plain(405, 'Use GET or HEAD.')
  try {
    return await route()
  } catch (error) {
    return plain(500, messageOf(error))
  }
}

function plain(status: number, text: string): Answer {
  return { status, contentType: 'text/plain; charset=utf-8', body: `${text}\n` }
}

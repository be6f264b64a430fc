import { request } from 'node:http'
import type { TcpProxy } from '@inorder/harness'
import { serveHttp } from '../webhook-endpoint.ts'

/** One way in which a destination comes and goes. */
export interface Outage {
  readonly name: 'resets' | 'errors'
  readonly about: string
  readonly downMs: number
  readonly upMs: number
}

export const resets: Outage = {
  name: 'resets',
  about: 'connections are reset for 3 s, and work for 3 s',
  downMs: 3000,
  upMs: 3000,
}
export const errors: Outage = {
  name: 'errors',
  about: 'requests get the status 503 for 8 s, and work for 2 s',
  downMs: 8000,
  upMs: 2000,
}

/** Takes the server behind a proxy away from all its clients, and brings it back. */
export interface OutageSwitch extends AsyncDisposable {
  turn(state: 'down' | 'up'): void
}

export async function installSwitch({ name }: Outage, proxy: TcpProxy, port: number): Promise<OutageSwitch> {
  if (name === 'resets')
    return {
      turn(state) {
        proxy.refuse(state === 'down')
        if (state === 'down') proxy.reset()
      },
      [Symbol.asyncDispose]: () => Promise.resolve(),
    }
  let isDown = false
  const gateway = await serveHttp((question, answer) => {
    const { url: path, method, headers } = question
    if (isDown) {
      // SQS words its errors like this, and a webhook's publisher reads only the status.
      const body = '{"__type":"ServiceUnavailable","message":"down on purpose"}'
      question
        .resume()
        .on('end', () => answer.writeHead(503, { 'content-type': 'application/x-amz-json-1.0' }).end(body))
      return
    }
    const forwarded = request({ host: '127.0.0.1', port, path, method, headers }, (got) =>
      got.pipe(answer.writeHead(got.statusCode ?? 502, got.headers)),
    )
    answer.on('close', () => forwarded.destroy())
    question.pipe(forwarded.on('error', () => answer.destroy()))
  })
  proxy.retarget(gateway.port)
  proxy.reset()
  return {
    turn: (state) => void (isDown = state === 'down'),
    async [Symbol.asyncDispose]() {
      proxy.retarget(port)
      await gateway[Symbol.asyncDispose]()
    },
  }
}

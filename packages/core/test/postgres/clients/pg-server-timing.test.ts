import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net'
import { freshDatabase } from '@inorder/harness'
import pg from 'pg'
import { describe, expect, it } from 'vitest'
import { fromPg } from '../../../src/index.ts'

const readyForQuery = Buffer.from([0x5a, 0, 0, 0, 5, 0x49])
/** The same in a transaction that has failed. */
const failedTransaction = Buffer.from([0x5a, 0, 0, 0, 5, 0x45])
const terminated = errorResponse('SFATAL\0C57P01\0Mterminating connection due to administrator command\0\0')

function errorResponse(fields: string): Buffer {
  const header = Buffer.from([0x45, 0, 0, 0, 0])
  header.writeInt32BE(4 + fields.length, 1)
  return Buffer.concat([header, Buffer.from(fields)])
}

/** Passes everything on to the server, whose answers reach the client as `answer` writes them. */
async function between(
  url: string,
  answer: (piece: Buffer, client: Socket) => void,
): Promise<{ server: Server; url: string }> {
  const { hostname, port } = new URL(url)
  const server = createServer((client) => {
    const upstream = connect(Number(port), hostname)
    client.on('error', () => undefined)
    upstream.on('error', () => undefined)
    client.pipe(upstream)
    upstream.on('data', (piece: Buffer) => {
      answer(piece, client)
    })
  })
  server.listen(0, '127.0.0.1')
  await once(server, 'listening')
  const through = new URL(url)
  through.port = String((server.address() as AddressInfo).port)
  return { server, url: through.href }
}

describe('a session that the server ends right after connecting', () => {
  it('fails its transaction or reports its end, and does not end the process', async () => {
    const { server, url } = await between(await freshDatabase(), (piece, client) => {
      if (piece.subarray(-readyForQuery.length).equals(readyForQuery)) client.end(Buffer.concat([piece, terminated]))
      else client.write(piece)
    })
    const pool = new pg.Pool({ connectionString: url, max: 2 })
    pool.on('error', () => undefined)
    const client = fromPg(pool)
    await expect(client.transaction(pool, () => Promise.resolve())).rejects.toThrow()
    const connection = await client.connect()
    expect(await connection.ended).toBeInstanceOf(Error)
    await connection.close()
    await pool.end()
    server.close()
  })
})

describe('a transaction that has just failed', () => {
  it('is refused, although its status arrives after the error', async () => {
    const { server, url } = await between(await freshDatabase(), (piece, client) => {
      const status = piece.subarray(-failedTransaction.length)
      if (!status.equals(failedTransaction)) {
        client.write(piece)
        return
      }
      client.write(piece.subarray(0, -failedTransaction.length))
      setTimeout(() => client.write(status), 50)
    })
    const client = new pg.Client({ connectionString: url })
    await client.connect()
    const library = fromPg(new pg.Pool({ connectionString: url }))
    await client.query('begin')
    await expect(client.query('select 1 / 0')).rejects.toThrow('division by zero')
    await expect(library.transaction(client, () => Promise.resolve())).rejects.toMatchObject({
      code: 'NOT_IN_TRANSACTION',
    })
    await client.end()
    server.close()
  })
})

import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import pg from 'pg'

// This is a relay with default options, unless it is given a retention. It is plain JavaScript, because a compiler in the process would add to its start and its memory.

const [checkout, client, url, broker, retention] = process.argv.slice(2)
const load = (file) => import(pathToFileURL(join(checkout, 'packages', file)).href)
const { createOutbox, fromPg } = await load('core/dist/index.js')
const [entry, config] =
  client === 'kafkajs'
    ? ['index.js', { brokers: [broker] }]
    : ['platformatic/index.js', { bootstrapBrokers: [broker], clientId: 'shop' }]
const { kafkaPublisher } = await load(`relay-kafka/dist/${entry}`)

const pool = new pg.Pool({ connectionString: url }).on('error', (error) => console.error(error.message))
await createOutbox({ client: fromPg(pool) })
  .relay({ publisher: kafkaPublisher({ config }), ...(retention && { retainPublishedMs: Number(retention) }) })
  .start()

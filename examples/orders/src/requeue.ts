import { parseArgs } from 'node:util'
import { createOutbox, fromPg } from '@inorder/core'
import { openPool, services } from './database.ts'
import { runOnce } from './run-process.ts'

// `npm run requeue -- 42 43`: makes failed rows pending again, with no attempts, before later pending rows of their
// orders. With `--service billing` it does that for held rows in the inbox of Billing.
await runOnce(async () => {
  const options = { service: { type: 'string', default: 'orders' } } as const
  const { values, positionals: ids } = parseArgs({ options, allowPositionals: true })
  const service = services.find((name) => name === values.service)
  if (service === undefined)
    throw new Error(`--service must be one of ${services.join(', ')}, not '${values.service}'.`)
  if (ids.length === 0) throw new Error('Name the rows: npm run requeue -- 42 43')
  const pool = await openPool(service, 'requeue', 2)
  // An inbox has the tables of an outbox, and the same operator actions.
  const outbox = createOutbox({ client: fromPg(pool), schema: service === 'orders' ? 'outbox' : `inbox_${service}` })
  const { changed } = await outbox.operator({ actor: process.env.USER ?? 'operator' }).requeue({ ids })
  await outbox.close()
  await pool.end()
  console.log(`Requeued ${changed} of ${ids.length} rows.`)
  if (changed < ids.length) throw new Error('Only rows that are failed or held can be requeued.')
})

import { chosenBroker } from './brokers/choose.ts'
import { openPool } from './database.ts'
import { openOutbox } from './events.ts'
import { createOrdersRelay } from './orders-relay.ts'
import { runProcess } from './run-process.ts'

await runProcess(async () => {
  const broker = chosenBroker()
  // A relay keeps up to four connections, and leaves at least one.
  const pool = await openPool('orders', 'relay', 5)
  const outbox = openOutbox(pool)
  await createOrdersRelay(outbox, broker.publisher()).start()
  return async () => {
    await outbox.close()
    await pool.end()
  }
})

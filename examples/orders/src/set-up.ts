import { chosenBroker } from './brokers/choose.ts'
import { closePools, createTables, openPools, services } from './database.ts'
import { openOutbox } from './events.ts'
import { runOnce } from './run-process.ts'

// Creates the tables and the destinations of the events. Run it in each deployment, before the processes start.
await runOnce(async () => {
  const broker = chosenBroker()
  const pools = await openPools('set-up')
  await openOutbox(pools.orders).migrate()
  for (const service of services) await createTables(service, pools[service])
  await broker.setUp()
  await closePools(pools)
})

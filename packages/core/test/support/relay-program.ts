import pg from 'pg'
import { createOutbox, fromPg } from '../../src/index.ts'
import { testPublisher } from './test-publisher.ts'

// A relay in its own process, which a test kills. It reports how many slots it owns.

process.once('disconnect', () => process.exit())
const outbox = createOutbox({ client: fromPg(new pg.Pool({ connectionString: process.argv[2], max: 8 })) })
await outbox
  .relay({
    publisher: testPublisher((run) => ({ acknowledged: run.length })),
    onSignal: (signal) => signal.kind === 'slots' && process.send?.(signal.owned),
  })
  .start()

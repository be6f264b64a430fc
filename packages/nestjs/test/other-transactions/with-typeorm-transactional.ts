import { AsyncLocalStorage } from 'node:async_hooks'
import { getDataSourceByName, Propagation, runInTransaction } from 'typeorm-transactional'

const attempts = new AsyncLocalStorage<{ hasFailed: boolean }>()

// Without this subscriber, code that outlives a failed attempt would write through the pool.
const lateQueries = {
  beforeQuery({ query }: { query: string }) {
    if (attempts.getStore()?.hasFailed && query !== 'ROLLBACK') throw new Error('The handler has already failed')
  },
}

function transaction(work: (tx: unknown) => Promise<unknown>) {
  const dataSource = getDataSourceByName('default')
  if (!dataSource) throw new Error('Call addTransactionalDataSource before the consumer starts')
  if (!dataSource.subscribers.includes(lateQueries)) dataSource.subscribers.push(lateQueries)
  const attempt = { hasFailed: false }
  const run = () =>
    attempts.run(attempt, work, dataSource.manager).catch((error: unknown) => {
      attempt.hasFailed = true
      throw error
    })
  return runInTransaction(run, { propagation: Propagation.REQUIRES_NEW })
}

export const handlerTransactions = { transaction }

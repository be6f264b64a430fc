import { getDataSourceByName, Propagation, runInTransaction } from 'typeorm-transactional'

export const handlerTransactions = {
  transaction: (work: (tx: unknown) => Promise<unknown>) =>
    runInTransaction(() => work(getDataSourceByName('default')?.manager), { propagation: Propagation.REQUIRES_NEW }),
}

import { Propagation, TransactionHost } from '@nestjs-cls/transactional'
import { ClsServiceManager } from 'nestjs-cls'

function transaction(work: (tx: unknown) => Promise<unknown>) {
  const host = TransactionHost.getInstance()
  return host.withTransaction(Propagation.RequiresNew, () =>
    // In this inner context, code that outlives a failed attempt cannot fall back to the pool.
    ClsServiceManager.getClsService().run(() => work(host.tx)),
  )
}

// TypeORM needs the first name, and Prisma 7 the second.
export const handlerTransactions = { transaction, $transaction: transaction }

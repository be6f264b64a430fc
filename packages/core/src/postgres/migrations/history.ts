import { tables } from './0001-tables.ts'
import { enqueueFunction } from './0002-enqueue-function.ts'
import { prime } from './0003-prime.ts'
import { statistics } from './0004-statistics.ts'
import { replicaIdentity } from './0005-replica-identity.ts'
import { retentions } from './0006-retentions.ts'
import { oneCheck } from './0007-one-check.ts'
import { inbox } from './inbox.ts'
import { inboxSkips } from './inbox-0002-skips.ts'
import { inboxKinds } from './inbox-0003-kinds.ts'
import { inboxRecord } from './inbox-0004-record.ts'
import { inboxClaim } from './inbox-0005-claim.ts'
import type { Migration } from './migration.ts'

/** Every step, in the order in which they run. */
export const history: readonly Migration[] = [
  tables,
  enqueueFunction,
  prime,
  statistics,
  replicaIdentity,
  retentions,
  oneCheck,
]

/** The steps of a consumer's inbox. */
export const inboxHistory: readonly Migration[] = [...history, inbox, inboxSkips, inboxKinds, inboxRecord, inboxClaim]

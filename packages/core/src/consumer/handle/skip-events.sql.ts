import { hasHandlerSql } from '../../postgres/schema/events.sql.ts'
import { type Acknowledgement, keepAsPublished } from '../../relay/settle/settle.sql.ts'

/**
 * Marks events as skipped, as a part of the statements with which the relay stores outcomes.
 *
 * An event stays pending if any live replica can handle it, because that replica may have started after the last heartbeat of
 * the replica that wants to skip the event.
 */
export const markAsSkipped: Acknowledgement = (names) => ({
  change: `${keepAsPublished(names).change}, failed_at = clock_timestamp()`,
  condition: ` and not ${hasHandlerSql(names, 'any')}`,
})

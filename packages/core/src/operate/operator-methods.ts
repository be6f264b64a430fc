// These functions do the work of an operator's methods. `operator.ts` loads this file at the first call.

export { counts } from './inspect/counts.ts'
export { content, why } from './why/explain-event.ts'
export { failures } from './inspect/failures.ts'
export { audit, blockedKeys, events, find, relays } from './inspect/lists.ts'
export { recover } from './actions/recover.ts'
export { pause, resume } from './actions/pause.ts'
export { purge } from './actions/purge.ts'
export { setOrdering } from './actions/set-ordering.ts'
export { verify } from './verify/verify.ts'
export { discard, erase, replay, requeue, reschedule } from './actions/event-actions.ts'

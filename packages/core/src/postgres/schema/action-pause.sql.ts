// A replay or a requeue in an inbox pauses its topics while it runs. The reason of that pause is the verb and the id of the action,
// such as `replay 60fc0b44-…`. A killed action leaves it behind, so this form is stored data.

export const actionPauseReason = (verb: string, action: string): string => `${verb} ${action}`

const form = '^(replay|requeue) [0-9a-f-]{36}$'

/** Returns the verb of the action that has begun a pause, or undefined if no action has. */
export const pausingVerb = (reason: string | null): string | undefined => new RegExp(form).exec(reason ?? '')?.[1]

/** Whether an action has begun this row of `holds`. */
export const isActionPauseSql: string = `(reason ~ '${form}') is true`

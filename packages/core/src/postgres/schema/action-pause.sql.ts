// A replay or a requeue in an inbox pauses its topics while it runs. The reason of that pause is the verb, the id and the filter of the action,
// such as `replay 60fc0b44-… {"topic":"orders"}`. A killed action leaves it behind, so this form is stored data.

export const actionPauseReason = (verb: string, action: string, filter: string): string =>
  `${verb} ${action} ${filter.length > 500 ? `${filter.slice(0, 500).toWellFormed()}…` : filter}`

const form = '^(replay|requeue) [0-9a-f-]{36} '

/** Returns the action that has begun a pause, or undefined if no action has. */
export function pausingAction(reason: string | null): { readonly verb: string; readonly filter: string } | undefined {
  const [, verb, filter = ''] = new RegExp(`${form}(.*)`, 's').exec(reason ?? '') ?? []
  return verb === undefined ? undefined : { verb, filter }
}

/** Whether an action has begun this row of `holds`. */
export const isActionPauseSql: string = `(reason ~ '${form}') is true`

// The command line and the dashboard show these warnings in the preview of an action, where the operator is about to confirm it.

/** A handler often fails because an earlier event is missing, which an inbox alone cannot see. */
export const beforeDiscard =
  'Run verify first, to be sure that no event is missing. A handler often fails for lack of an earlier event of its key, and a discard would then lose a second event.'

export function beforeReplay({ isInbox }: { readonly isInbox: boolean }): string {
  return isInbox
    ? 'The handlers run again, so the effects of these events repeat.'
    : 'A replay reaches every consumer of the topic. An inbox that has never had these events applies them, even if it began later or another inbox has handled them. The command repair reaches only one consumer.'
}

/** The advice for a report that the broker has lost messages. It has no full stop, so that it can also end an error's message. */
export const lossAdvice = 'Find the missing events with `verify` and its flag --consumer'

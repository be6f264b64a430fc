import { at, core, type Mutant, type NamedTest } from '../mutant.ts'

const settle = core('relay/settle/decide-outcome.ts')
const decided = (title: string): NamedTest => at('relay/settle/decide-outcome.unit.test.ts', title)
const breaker = (title: string): NamedTest => at('relay/schedule/breaker.unit.test.ts', title)

/** Mutants of how the relay reads an answer of the broker. */
export const failures: readonly Mutant[] = [
  {
    name: 'one-more-is-acknowledged',
    promise: 'P2',
    breaks: 'The event at which a batch stopped counts as published.',
    file: settle,
    text: 'acknowledgedEntries(batch, written, outcome.acknowledged)',
    becomes: 'acknowledgedEntries(batch, written, outcome.acknowledged + 1)',
    test: decided('that the relay stopped covers the acknowledged events'),
  },
  {
    name: 'success-with-a-failure-counts',
    promise: 'P2',
    breaks: 'When an adapter acknowledges a whole batch and reports a failure, the failure is ignored.',
    file: core('relay/publish/outcome.ts'),
    text: "return outside('acknowledged the whole run and reported a failure')",
    becomes: 'return { acknowledged }',
    test: at('relay/publish/outcome.unit.test.ts', 'a full count and a failure'),
  },
  {
    name: 'outage-spends-attempts',
    promise: 'P5',
    breaks: 'An outage of the broker spends attempts of its events.',
    file: settle,
    text: "if (failure.kind === 'unavailable') return { entries }",
    becomes: '',
    test: decided('costs no attempt and stores nothing for the event'),
  },
  {
    name: 'doubt-spends-attempts',
    promise: 'P5',
    breaks: 'Timeouts count although the destination may be down.',
    file: settle,
    text: 'judgement.acknowledgedNow > known.acknowledgedThen',
    becomes: 'judgement.acknowledgedNow >= 0',
    test: decided('is not counted while the destination acknowledges no other event, and waits longer each time'),
  },
  {
    name: 'requested-delay-ignored',
    promise: 'P5',
    breaks: 'A requested delay is ignored, and attempts are spent during it.',
    file: settle,
    text: 'retryInMs: waitMs(failure, ',
    becomes: 'retryInMs: waitMs({}, ',
    test: decided('waits as long as the broker asked'),
  },
  {
    name: 'one-attempt-too-many',
    promise: 'P4',
    breaks: 'An event gets one attempt more than configured, and its key waits for it.',
    file: settle,
    text: 'attempts >= policy.maxAttempts',
    becomes: 'attempts > policy.maxAttempts',
    test: decided('ends the event with its last attempt, and not before'),
  },
  {
    name: 'backoff-without-cap',
    promise: 'P4',
    breaks: 'After a few failures a key waits for days.',
    file: core('relay/settle/backoff.ts'),
    text: 'maxMs: capMs',
    becomes: 'maxMs: Infinity',
    test: at('relay/settle/backoff.unit.test.ts', 'doubles from the base to the cap'),
  },
  {
    name: 'every-lane-probes',
    promise: 'P5',
    breaks: 'Every key publishes to a recovering broker at the same time.',
    file: core('relay/schedule/breaker.ts'),
    text: 'isProbed ? Infinity : state.until',
    becomes: 'state.until',
    test: breaker('is probed by one lane at a time'),
  },
  {
    name: 'probes-without-end-of-growth',
    promise: 'P2',
    breaks: 'After a long outage no lane probes the broker for hours.',
    file: core('relay/schedule/breaker.ts'),
    text: 'Math.min(state.pauseMs * 2, pause.maxMs)',
    becomes: 'state.pauseMs * 2',
    test: breaker('is probed less and less often, up to the longest pause'),
  },
  {
    name: 'one-outage-for-all',
    promise: 'P4',
    breaks: 'An unavailable destination blocks all others.',
    file: core('relay/schedule/scheduler.ts'),
    text: 'failure.destination === undefined ? wholePublisher : destination',
    becomes: 'wholePublisher',
    test: at(
      'relay/publish/broker-answers.test.ts',
      'opens the breaker of the unavailable one, and the keys of the other continue',
    ),
  },
]

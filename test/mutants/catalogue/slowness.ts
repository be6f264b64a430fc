import type { Mutant } from '../mutant.ts'

/** Mutants of the rules that keep relays and consumers moving, and their commits safe, while the database is slow. */
export const slowness: readonly Mutant[] = [
  {
    name: 'leases-wait-for-the-standby',
    promise: 'copies',
    breaks: 'A slow commit costs the lease.',
    text: `set_config('synchronous_commit', 'off', true) is not null`,
    becomes: 'true',
    test: 'relayMany keeps its leases although waiting outcomes have taken its other connections',
  },
  {
    name: 'no-commit-of-the-session-waits',
    promise: 'P2',
    breaks: 'Behind a pooler, the commits of outcomes and of the application no longer wait for the standby.',
    text: `set_config('synchronous_commit', 'off', true)`,
    becomes: `set_config('synchronous_commit', 'off', false)`,
    test: 'relays that connect %s start, share their slots, publish and stop, but their outcomes wait',
  },
  {
    name: 'heartbeats-of-many-wait-for-outcomes',
    promise: 'copies',
    breaks: 'Slow commits take all connections of relayMany, and its leases expire.',
    text: 'lease: { onEnd: isAlone ? onSlotsFreed : undefined },',
    becomes: 'lease: isAlone ? { onEnd: onSlotsFreed } : undefined,',
    test: 'relayMany keeps its leases although waiting outcomes have taken its other connections',
  },
  {
    name: 'renewal-waits-for-many-statements',
    promise: 'copies',
    breaks: 'A relay loses its lease while it takes or gives up slots on a slow database.',
    text: 'return now >= this.#expiresAt - this.#leaseMs + this.beatMs',
    becomes: 'return now < 0',
    test: 'a relay keeps its lease although its heartbeat is followed by many other statements',
  },
  {
    name: 'hint-waits-for-a-lock',
    promise: 'copies',
    breaks: "An application's NOTIFY whose commit is slow delays the heartbeats.",
    text: `lockLimitSql('250')`,
    becomes: `lockLimitSql('0')`,
    test: "a waiting NOTIFY of the application does not cost a relay's lease",
  },
  {
    name: 'waiting-commits-pile-up',
    promise: 'P8',
    breaks: 'Each retry leaves another session on a server whose standby is away.',
    text: 'if (waitedMs >= ageMs)',
    becomes: 'if (waitedMs >= ageMs && ageMs < 0)',
    test: 'a relay leaves only one commit on the server, however many outcomes it has to store',
  },
  {
    name: 'waiting-commit-is-ended',
    promise: 'P9',
    breaks: 'The effect of a handler becomes visible although a failover can lose it.',
    text: `step === 'committing' ? step : 'before commit'`,
    becomes: `'before commit'`,
    test: 'the commit of a handler is not ended when its time is up, and takes effect once',
  },
]

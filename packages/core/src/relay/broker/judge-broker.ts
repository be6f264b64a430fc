export interface Broker {
  /** The configured host names, joined by commas. */
  readonly hosts: string
  /** It is empty if the broker has not told it. */
  readonly id: string
}

export interface KnownBroker extends Broker {
  readonly seenAtMs: number
  /** It is false in a copy of the database, and from a restart or a failover of its server until a relay has stored the broker again. */
  readonly isOfThisDatabase: boolean
  /** Whether another relay of the group runs and reaches its broker, and therefore stores that broker in every lease. */
  readonly isInUse: boolean
  /** Whether a person has inserted it, and no relay has used it since. */
  readonly isAllowed: boolean
}

/**
 * known: the group has published to this broker, or a person has allowed it.
 * new: nothing speaks against it, so it becomes a broker of the group.
 * doubtful: it may be the group's broker after a flush, which the running relays have not noticed yet.
 * other: the group has another broker, and only a person can allow this one.
 */
export type BrokerVerdict = 'known' | 'new' | 'doubtful' | 'other'

const isLoopback = (host: string): boolean =>
  /^(127\.|0\.|\[?::1\b|memory$)|\blocalhost\b|\.docker\.internal\b/.test(host)

/** A name such as `localhost` or `redis` means another server on each machine, and is what developers and tests use. */
export const isLocal = ({ hosts }: Broker): boolean =>
  hosts.split(',').some((host) => isLoopback(host) || !/^[\w-]+\./.test(host))

/** A list of nodes can grow, shrink or change its order, so one common name is enough. */
const shareHost = (a: Broker, b: Broker): boolean =>
  !new Set(a.hosts.split(',')).isDisjointFrom(new Set(b.hosts.split(',')))

const isSame = (a: Broker, b: Broker): boolean => (a.id !== '' && b.id !== '' ? a.id === b.id : shareHost(a, b))

/**
 * Judges the broker of a relay that has not published yet. A known broker is never refused, so the order of the starts does not matter.
 *
 * @param doubtedAtMs when the group's broker was last seen before this relay began to wait. After a flush, the next time that a running
 * relay stores its broker, it has the same id as this relay. If it has another id, the two brokers exist side by side.
 */
export function judgeBroker(own: Broker, known: readonly KnownBroker[], doubtedAtMs: number = Infinity): BrokerVerdict {
  if (known.some((each) => isSame(each, own))) return 'known'
  const isElsewhere =
    !known.some((each) => shareHost(each, own)) && known.some((each) => each.isOfThisDatabase && !isLocal(each))
  if (isElsewhere || known.some(({ seenAtMs }) => seenAtMs > doubtedAtMs)) return 'other'
  return known.some(({ isInUse }) => isInUse) ? 'doubtful' : 'new'
}

/**
 * The brokers that a group forgets when it admits a relay. A broker that a person has allowed replaces all others, so that a relay with the
 * old address stands by after a move. And a laptop that has set the database up must not remain one of its brokers.
 */
export function replacedBy(own: Broker, known: readonly KnownBroker[]): readonly KnownBroker[] {
  const same = known.filter((each) => isSame(each, own))
  if (same.some(({ isAllowed }) => isAllowed)) return known
  return same.length > 0 || isLocal(own) ? [] : known.filter(({ hosts }) => hosts.split(',').some(isLoopback))
}

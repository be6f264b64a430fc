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
  /** Whether another relay of the group publishes now, and therefore stores its broker in every lease. */
  readonly isInUse: boolean
}

/**
 * known: the group has published to this broker, or a person has allowed it.
 * new: nothing speaks against it, so it becomes a broker of the group.
 * doubtful: it may be the group's broker after a flush, which the running relays have not noticed yet.
 * other: the group has another broker, and only a person can allow this one.
 */
export type BrokerVerdict = 'known' | 'new' | 'doubtful' | 'other'

/** A name such as `localhost` or `redis` means another server on each machine, and is what developers and tests use. */
export const isLocal = ({ hosts }: Broker): boolean =>
  hosts.split(',').some((host) => !/^[\w-]+\./.test(host) || /^(127|0)\.|\blocalhost\b|\.docker\.internal\b/.test(host))

/** A list of nodes can grow, shrink or change its order, so one common name is enough. */
const shareHost = (a: Broker, b: Broker): boolean =>
  !new Set(a.hosts.split(',')).isDisjointFrom(new Set(b.hosts.split(',')))

/**
 * Judges the broker of a relay that has not published yet. A known broker is never refused, so the order of the starts does not matter.
 *
 * @param doubtedAtMs when the group's broker was last seen before this relay began to wait. After a flush, the next time that a running
 * relay stores its broker, it has the same id as this relay. If it has another id, the two brokers exist side by side.
 */
export function judgeBroker(own: Broker, known: readonly KnownBroker[], doubtedAtMs: number = Infinity): BrokerVerdict {
  if (known.some((each) => (each.id !== '' && own.id !== '' ? each.id === own.id : shareHost(each, own))))
    return 'known'
  const isElsewhere =
    !known.some((each) => shareHost(each, own)) && known.some((each) => each.isOfThisDatabase && !isLocal(each))
  if (isElsewhere || known.some(({ seenAtMs }) => seenAtMs > doubtedAtMs)) return 'other'
  return known.some(({ isInUse }) => isInUse) ? 'doubtful' : 'new'
}

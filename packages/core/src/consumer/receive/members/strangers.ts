interface SeenMember {
  aliveAt: number
  /** When the inbox first did not know the member. */
  unknownSince?: number
  kind: 'undecided' | 'own' | 'stranger'
}

/** A replica that stops leaves the inbox and the group at slightly different times. */
const leavingMs = 3000
/** A member that has shown no life for this long no longer reads. */
const silentMs = 12_000
/** A broker counts a dead replica until its connection times out. */
const lingeringMs = 120_000

/** Decides whether those who read at the broker are replicas of this inbox. It does no I/O. */
export class Strangers {
  readonly #members = new Map<string, SeenMember>()
  /** By queue: since when it has had more consumers than the inbox has replicas. */
  readonly #crowdedSince = new Map<string, number>()

  see(id: string, aliveAt: number): void {
    const member = this.#members.get(id) ?? { aliveAt, kind: 'undecided' }
    member.aliveAt = Math.max(member.aliveAt, aliveAt)
    this.#members.set(id, member)
  }

  /** A member that the inbox has known once stays its own, because a broker keeps a killed replica for longer than the inbox. */
  compare(replicaIds: readonly unknown[], now: number): void {
    for (const [id, member] of this.#members) {
      if (member.kind === 'own' || replicaIds.includes(id)) member.kind = 'own'
      else if (member.aliveAt > (member.unknownSince ??= now) + leavingMs) member.kind = 'stranger'
    }
  }

  has(kind: SeenMember['kind'], now: number): boolean {
    for (const [id, { aliveAt }] of this.#members) if (now - aliveAt > silentMs) this.#members.delete(id)
    return [...this.#members.values()].some((member) => member.kind === kind)
  }

  /** `excess` is the number of the queue's consumers minus the number of replicas. */
  isCrowded(queue: string, excess: number, now: number): boolean {
    const since = this.#crowdedSince.get(queue) ?? now
    if (excess > 0) this.#crowdedSince.set(queue, since)
    else this.#crowdedSince.delete(queue)
    return excess > 0 && now - since > lingeringMs
  }
}

interface SeenMember {
  aliveAt: number
  /** How often it has shown new life since it was first seen. */
  signsOfLife: number
  /** When the inbox first did not know the member. */
  unknownSince?: number
  kind: 'undecided' | 'own' | 'stranger'
}

/** A replica that stops leaves the inbox and the group at slightly different times. */
const leavingMs = 3000
/** A Redis that restarts reports all its stored members as just seen, including dead members. So one sign of life proves nothing. */
const leastSigns = 2
/** Two reports of the same moment differ by the time that their answers took. */
const sameSignMs = 1000
/** A member that has shown no life for this long no longer reads. */
const silentMs = 12_000

/** Decides whether those who read at the broker are replicas of this inbox. It does no I/O. */
export class Strangers {
  readonly #members = new Map<string, SeenMember>()

  see(id: string, aliveAt: number): void {
    const member = this.#members.getOrInsert(id, { aliveAt, signsOfLife: 0, kind: 'undecided' })
    if (aliveAt > member.aliveAt + sameSignMs) {
      member.aliveAt = aliveAt
      member.signsOfLife += 1
    }
  }

  /** A member that the inbox has known once stays its own, because a broker keeps a killed replica for longer than the inbox. */
  compare(replicaIds: readonly unknown[], now: number): void {
    for (const [id, member] of this.#members) {
      if (member.kind === 'own' || replicaIds.includes(id)) member.kind = 'own'
      else if (member.aliveAt > (member.unknownSince ??= now) + leavingMs && member.signsOfLife >= leastSigns)
        member.kind = 'stranger'
    }
  }

  has(kind: SeenMember['kind'], now: number): boolean {
    for (const [id, { aliveAt }] of this.#members) if (now - aliveAt > silentMs) this.#members.delete(id)
    return [...this.#members.values()].some((member) => member.kind === kind)
  }
}

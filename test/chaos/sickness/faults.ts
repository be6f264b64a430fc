import type { Member } from './members.ts'

export interface Sickness {
  readonly name: string
  readonly strikes: 'one' | 'all'
  /** Whether the sick process can take its share again while the fault lasts, which needs its database. */
  readonly triesAgain?: true
  /** Makes a process sick, and returns the function that cures it. */
  readonly infect: (member: Member) => () => void
}

const refused =
  (server: keyof Member['ways']): Sickness['infect'] =>
  ({ ways: { [server]: way } }) => {
    way.refuse(true)
    way.reset()
    return () => way.refuse(false)
  }

/** What the process has sent during the silence arrives afterwards, long after other processes have continued with its keys. */
const silent =
  (server: keyof Member['ways']): Sickness['infect'] =>
  ({ ways: { [server]: way } }) => {
    way.freeze()
    return () => way.thaw()
  }

const throwing: Sickness['infect'] = (member) => {
  member.send({ handlers: 'throw' })
  return () => member.send({ handlers: 'work' })
}

/** A new relay gets the connection for its heartbeats and no more, as in a rolling deployment near `max_connections`. */
const crowded: Sickness['infect'] = (member) => {
  const way = member.wayOfNewRelay
  way.mostConnections = 1
  member.send({ newRelayAt: way.port })
  return () => (way.mostConnections = Infinity)
}

/** RabbitMQ delivers to the first process until that process leaves, so a fault of the database comes first. */
export const sicknesses: readonly Sickness[] = [
  { name: 'database refuses one', strikes: 'one', infect: refused('database') },
  { name: 'database silent for one', strikes: 'one', infect: silent('database') },
  { name: 'broker refuses all', strikes: 'all', infect: refused('broker') },
  { name: 'handlers throw in all', strikes: 'all', infect: throwing },
  { name: 'broker silent for one', strikes: 'one', triesAgain: true, infect: silent('broker') },
  { name: 'broker refuses one', strikes: 'one', triesAgain: true, infect: refused('broker') },
  { name: 'handlers throw in one', strikes: 'one', triesAgain: true, infect: throwing },
  { name: 'no free connections for one', strikes: 'one', infect: crowded },
]

import { type Child, startChild } from '@inorder/harness'
import type pg from 'pg'
import type { Logged, MemberOrders } from './member-process.ts'

/** A producer or a consumer, with its database and its one process. The process of a producer is its relay. */
export class Member implements AsyncDisposable {
  readonly db: pg.Pool
  /** The advice that its processes have logged. */
  readonly logged: string[] = []
  /** How its processes have ended, unless the campaign has killed them. */
  readonly crashes: string[] = []
  readonly #program: URL
  #orders: MemberOrders
  #child: Child<object> | undefined
  #turn: Promise<unknown> = Promise.resolve()

  constructor(program: URL, db: pg.Pool, orders: MemberOrders) {
    this.#program = program
    this.db = db
    this.#orders = orders
  }

  get orders(): MemberOrders {
    return this.#orders
  }

  /** Deploys a version of the consumer that also has a handler for this topic. */
  addTopic(topic: string): Promise<void> {
    return this.restart(() => (this.#orders = { ...this.#orders, reads: [...(this.#orders.reads ?? []), topic] }))
  }

  /** Kills the process, waits for `meanwhile`, and starts a new process. A kill and a deployment that meet take turns. */
  restart(meanwhile?: () => unknown): Promise<void> {
    const restarted = this.#turn.then(async () => {
      await this.#kill()
      await meanwhile?.()
      this.#child = startChild(this.#program, this.#orders, (message) => this.logged.push((message as Logged).advice))
      await this.#child.started
    })
    this.#turn = restarted.catch(() => undefined)
    return restarted
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#turn
    await this.#kill()
  }

  async #kill(): Promise<void> {
    this.#child?.kill()
    const how = (await this.#child?.ended) ?? 'SIGKILL'
    if (how !== 'SIGKILL') this.crashes.push(`a process of ${this.#orders.name} has ended with ${how}`)
    this.#child = undefined
  }
}

import { AsyncLocalStorage } from 'node:async_hooks'
import { z } from 'zod'
import { createOutbox, defineEvents, type Outbox } from '../../../src/index.ts'
import { type Features, type OpenLibrary, openShop, type Shop } from '../../postgres/clients/library.ts'
import { type Block, type Call, isSlow, type Program } from './programs.ts'

/** What became of a call of `enqueue`, or of a plain insert. */
export interface Fate {
  readonly answer: 'resolved' | 'rejected'
  readonly isStored: boolean
}

export interface PlayedCall extends Call, Fate {
  readonly isStoredInPart: boolean
  /** The fates of the two plain inserts. An insert that the library has sent outside its transaction does not count as stored. */
  readonly inserts: readonly Fate[]
  /** The call was made in a savepoint that has failed. */
  readonly isUndone: boolean
  /** These two list what the application did before the call had its answer. */
  readonly savepointBounds: readonly Block['openedBy'][]
  readonly outlastsTransaction: boolean
}

export interface Played {
  readonly program: Program
  readonly hasCommitted: boolean
  readonly error: string | undefined
  readonly calls: readonly PlayedCall[]
  /** The numbers of the calls, in the order of their stored events. */
  readonly order: readonly number[]
  readonly nextHasCommitted: boolean
}

interface Started {
  readonly call: Call
  readonly answers: Promise<Fate['answer'][]>
  readonly ended: Promise<unknown>
  readonly block: { hasFailed: boolean }
  readonly savepointBounds: Block['openedBy'][]
  outlastsTransaction: boolean
  hasEnded: boolean
}

/** Five of these payloads exceed the 4 MiB of one statement. */
const largePayloads = Array.from({ length: 5 }, () => Buffer.alloc(850_000))
const [ownRow, nextRow] = [-1, -2]

/** The hook waits for this promise, so that it treats a call and its two inserts alike. */
const delay = new AsyncLocalStorage<Promise<unknown> | undefined>()
export const hook = (): Promise<unknown> => delay.getStore() ?? Promise.resolve()

const answerOf = (work: Promise<unknown>): Promise<Fate['answer']> =>
  work.then(
    () => 'resolved',
    () => 'rejected',
  )

/** An application whose pool has one connection, so that each request gets the connection of the request before it. */
export class Application implements AsyncDisposable {
  readonly #shop: Shop
  readonly #savepoints: Features['savepoints']

  private constructor(shop: Shop, savepoints: Features['savepoints']) {
    this.#shop = shop
    this.#savepoints = savepoints
  }

  static async open(open: OpenLibrary, savepoints: Features['savepoints']): Promise<Application> {
    const shop = await openShop(open, 1)
    await shop.admin.query('create table inserts (id int, transaction bigint default txid_current())')
    return new Application(shop, savepoints)
  }

  async play(program: Program, { sendsLate }: { readonly sendsLate: boolean }): Promise<Played> {
    const { library, admin } = this.#shop
    const { client } = library
    const { serializeWrites } = program
    const slowly = z.string().refine(() => admin.query('select').then(() => true))
    const events = defineEvents(
      { typed: { key: String, schema: z.string() }, 'asynchronous schema': { key: String, schema: slowly } },
      { topic: 'orders' },
    )
    await using outbox: Outbox = createOutbox({ client, serializeWrites })
    await using typed = createOutbox({ client, serializeWrites, events })
    const started: Started[] = []
    const running = (): Started[] => started.filter(({ hasEnded }) => !hasEnded)
    const insert = async (tx: unknown, id: number): Promise<unknown> =>
      await library.run(tx, `insert into inserts values (${id})`)

    function enqueue(tx: unknown, { event }: Call, key: string): Promise<unknown> {
      if (event === 'typed' || event === 'asynchronous schema') return typed.enqueue(tx, { type: event, payload: key })
      if (event === 'large')
        return outbox.enqueue(
          tx,
          largePayloads.map((payload) => ({ topic: 'orders', key, payload })),
        )
      return outbox.enqueue(tx, { topic: event === 'invalid' ? '' : 'orders', key, payload: 1 })
    }

    function start(tx: unknown, call: Call, block: Started['block']): Promise<unknown> {
      const number = started.length
      const [before, enqueued, after] = delay.run(
        program.hasHook && call.isDelayed ? admin.query('select pg_sleep(0.01)') : undefined,
        () => [insert(tx, 2 * number), enqueue(tx, call, String(number)), insert(tx, 2 * number + 1)] as const,
      )
      const ended = answerOf(enqueued).finally(() => (own.hasEnded = true))
      const answers = Promise.all([ended, answerOf(before), answerOf(after)])
      const own: Started = {
        call,
        answers,
        ended,
        block,
        savepointBounds: [],
        outlastsTransaction: false,
        hasEnded: false,
      }
      started.push(own)
      return answers
    }

    const later: Promise<unknown>[] = []
    const run = async (tx: unknown, { steps }: Block, block: Started['block']): Promise<void> => {
      for (const step of steps) {
        if (step.kind === 'call') {
          const answers = start(tx, step, block)
          if (step.awaited === 'at once') await answers
          if (step.awaited === 'later') later.push(answers)
        } else if (step.kind === 'block') await savepoint(tx, step)
        else if (step.outcome === 'fails unnoticed') await answerOf(library.run(tx, 'select 1 / 0'))
        else await library.run(tx, step.outcome === 'throws' ? 'select 1 / 0' : 'select 1')
      }
    }

    const savepoint = async (tx: unknown, step: Block): Promise<void> => {
      const block = { hasFailed: false }
      const noteBound = (): void => running().forEach(({ savepointBounds }) => savepointBounds.push(step.openedBy))
      async function work(inner: unknown): Promise<void> {
        await run(inner, step, block).finally(noteBound)
        if (step.end === 'throws') throw new Error('The savepoint throws.')
      }
      noteBound()
      const ended = step.openedBy === 'outbox' ? outbox.transaction(tx, work) : this.#savepoints?.(tx, work)
      await ended?.catch(() => (block.hasFailed = true))
    }

    async function request(tx: unknown): Promise<void> {
      try {
        await insert(tx, ownRow)
        await run(tx, program.transaction, { hasFailed: false })
        if (program.transaction.end === 'throws') throw new Error('The request throws.')
        if (later.length > 0) await Promise.all(later)
      } finally {
        // This case is excluded, and cannot even be played, because the library may never answer the late statement.
        if (sendsLate && program.transaction.openedBy === 'library' && running().some(({ call }) => isSlow(call)))
          await Promise.all(started.map(({ ended }) => ended))
        for (const each of running()) each.outlastsTransaction = true
      }
    }

    const first =
      program.transaction.openedBy === 'outbox' ? outbox.transaction(library.db, request) : library.begin(request)
    const error = await first.then(() => undefined, String)
    // The next request stays open until the calls of the first request have ended, so that a late statement can fall into it.
    await answerOf(
      library.begin(async (tx) => {
        await insert(tx, nextRow)
        await outbox.enqueue(tx, { topic: 'next', key: 'next', payload: 1 })
        await Promise.all(started.map(({ ended }) => ended))
      }),
    )
    return { program, error, ...(await this.#takeRows(started)) }
  }

  async #takeRows(started: readonly Started[]): Promise<Omit<Played, 'program' | 'error'>> {
    const answers = await Promise.all(started.map((each) => each.answers))
    const { rows } = await this.#shop.admin.query<{ inserts: number[]; order: number[]; nextHasCommitted: boolean }>(
      `with inserts as (delete from inserts returning *), events as (delete from outbox.events returning id, topic, key)
      select array(select id from inserts where transaction = (select transaction from inserts where id = ${ownRow})) inserts,
        array(select key::int from events where topic = 'orders' order by id) "order",
        exists (select from inserts where id = ${nextRow}) and exists (select from events where topic = 'next') "nextHasCommitted"`,
    )
    const { inserts, order, nextHasCommitted } = rows[0] as (typeof rows)[number]
    const calls = started.map(({ call, block, savepointBounds, outlastsTransaction }, number): PlayedCall => {
      const [answer = 'rejected', ...own] = answers[number] ?? []
      const count = order.filter((each) => each === number).length
      return {
        ...call,
        answer,
        isStored: count > 0,
        isStoredInPart: count > 0 && count !== (call.event === 'large' ? largePayloads.length : 1),
        inserts: own.map((each, index) => ({ answer: each, isStored: inserts.includes(2 * number + index) })),
        isUndone: block.hasFailed,
        savepointBounds,
        outlastsTransaction,
      }
    })
    return { hasCommitted: inserts.includes(ownRow), calls, order, nextHasCommitted }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#shop[Symbol.asyncDispose]()
  }
}

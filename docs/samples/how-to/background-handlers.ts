import { createOutbox, fromPg, readJson } from '@inorder/core'
import { handlerPublisher, permanent, retryIn, transient } from '@inorder/core/handlers'
import type pg from 'pg'

/** Your own function. It resolves with the SMTP status code of the email server. */
type SendWelcome = (email: string, signal: AbortSignal) => Promise<number>

export function openHandlers(pool: pg.Pool, sendWelcome: SendWelcome) {
  const outbox = createOutbox({ client: fromPg(pool), schema: 'background' })

  async function signUp(id: string, email: string): Promise<void> {
    await outbox.transaction(async (tx) => {
      await tx.query('insert into users (id, email) values ($1, $2)', [id, email])
      await outbox.enqueue(tx, { topic: 'emails', key: id, type: 'email.welcome', payload: { email } })
    })
  }

  const publisher = handlerPublisher({
    'email.welcome': async (event, { signal }) => {
      const { email } = readJson<{ email: string }>(event)
      const status = await sendWelcome(email, signal)
      if (status === 450) throw retryIn(30_000)
      if (status === 421) throw transient(new Error('The email server is unavailable'))
      if (status >= 500) throw permanent(new Error(`The email server answered ${status}`))
      if (status >= 400) throw new Error(`The email server answered ${status}`)
    },
  })
  const relay = outbox.relay({ publisher, publishTimeoutMs: 20_000 })

  return { outbox, relay, signUp }
}

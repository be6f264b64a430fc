import { createInbox, fromPg, type Publisher } from '@inorder/core'
import { handlerPublisher, permanent, retryIn, transient } from '@inorder/core/handlers'
import type pg from 'pg'
import { events } from './events.ts'

interface Mail {
  readonly eventId: string
  readonly name: string
  readonly payload: { readonly user: string }
}

/** The publisher whose broker is this process: it sends a mail for each event. */
export function createMailer(pool: pg.Pool, url: string): Publisher {
  const client = fromPg(pool)
  const inbox = createInbox({ client })

  async function handle(
    { eventId, name, payload: { user } }: Mail,
    { signal }: { signal: AbortSignal },
  ): Promise<void> {
    await send(url, { eventId, user, type: name }, signal)
    await client.transaction(pool, (tx) =>
      // A handler may run again for the same event, and this row is written once.
      inbox.processOnce(tx, { consumer: 'mailer', eventId }, () =>
        tx.query('insert into sent_mails (event_id, about) values ($1, $2)', [eventId, `${name} to ${user}`]),
      ),
    )
  }

  return handlerPublisher({ 'mail.welcome': handle, 'mail.tips': handle }, { events })
}

/** Calls the service, and throws the outcome for the event. */
async function send(
  url: string,
  { eventId, ...mail }: { eventId: string; user: string; type: string },
  signal: AbortSignal,
): Promise<void> {
  const headers = { 'idempotency-key': eventId }
  const answer = await fetch(url, { method: 'POST', headers, body: JSON.stringify(mail), signal })
  const { status, ok } = answer
  // An unread long answer would keep its connection open.
  await answer.arrayBuffer()
  // The header has a number of seconds, or a date. One second is enough for a date or a missing header.
  const seconds = Number(answer.headers.get('retry-after')) || 1
  if (status === 429) throw retryIn(1000 * seconds, new Error('the mail service is busy'))
  // Not a fault of this mail: it waits without a limit and costs no attempt.
  if (status === 503) throw transient(new Error('the mail service is down'))
  // No retry would help.
  if (status === 422) throw permanent(new Error('the mail service refuses this address'))
  // Everything else is retried with growing waits, until no attempts are left.
  if (!ok) throw new Error(`the mail service answered ${status}`)
}

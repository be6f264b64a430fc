import { describe, expect, test } from 'vitest'
import {
  type Answer,
  type MailService,
  startMailService,
} from '../../../examples/background-handlers/src/mail-server.ts'

async function ask({ url }: MailService, user: string, type: string, eventId: string): Promise<number | undefined> {
  const headers = { 'idempotency-key': eventId }
  const answer = await fetch(url, { method: 'POST', headers, body: JSON.stringify({ user, type }) }).catch(
    () => undefined,
  )
  return answer?.status
}

const startScripted = (...answers: Answer[]): Promise<MailService> => startMailService(() => answers)

describe('the mail service of the example with background handlers', () => {
  test('answers as scripted, and sends a mail once however often it is requested', async () => {
    await using service = await startScripted(503, 'answer lost')
    const answers = []
    for (let turn = 0; turn < 4; turn += 1) answers.push(await ask(service, 'ann', 'mail.welcome', 'a'))
    expect(answers).toEqual([503, undefined, 202, 202])
    expect([...service.sent]).toEqual(['a'])
  })
})

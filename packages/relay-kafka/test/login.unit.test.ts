import { expect, it, vi } from 'vitest'
import { KafkaError } from '../src/failure.ts'
import { kafkaPublisher } from '../src/index.ts'
import { accessOf } from '../src/kafkajs/config.ts'
import { createSessions } from '../src/sessions.ts'

const soon = (): AbortSignal => AbortSignal.timeout(10_000)

it('the advice to leave the login out comes only if no login has succeeded yet', async () => {
  const refusal = new KafkaError('not valid in this state', { type: 'ILLEGAL_SASL_STATE', code: 34, retriable: false })
  const session = { inFlight: 0, ended: Promise.resolve(), destroy: () => undefined }
  const open = vi.fn().mockRejectedValueOnce(refusal).mockResolvedValueOnce(session).mockRejectedValue(refusal)
  const sessions = createSessions({ access: accessOf({ brokers: ['kafka:9093'] }), open }, 1000)
  await expect(sessions.connect(soon())).rejects.toThrow('Leave config.sasl out')
  await sessions.connect(soon())
  await sessions.close()
  await expect(sessions.connect(soon())).rejects.toThrow('refused a login that has worked before')
  await sessions.close()
})

it('a function for the brokers that never answers does not keep a publisher from trying again', async () => {
  const publisher = kafkaPublisher({
    config: { brokers: () => new Promise(() => undefined), authenticationTimeout: 20 },
  })
  await expect(publisher.connect(soon())).rejects.toThrow('did not answer within 20 ms')
  await publisher.close()
})

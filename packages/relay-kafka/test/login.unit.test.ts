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
    config: { brokers: () => new Promise(() => undefined), authenticationTimeout: 200 },
    connectTimeoutMs: 100,
  })
  await expect(publisher.connect(soon())).rejects.toThrow('gave no usable connection within 100 ms')
  await publisher.close()
})

it('a function for the brokers has all the time for connecting, even if authenticationTimeout is shorter', async () => {
  const brokers = () => new Promise<never>((_, reject) => setTimeout(reject, 50, new Error('the registry is empty')))
  const publisher = kafkaPublisher({ config: { brokers, authenticationTimeout: 1 } })
  await expect(publisher.connect(soon())).rejects.toThrow('the registry is empty')
  await publisher.close()
})

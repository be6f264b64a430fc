// A Nest application whose services have another package's @Transactional(). It is a program, because typeorm-transactional changes
// TypeORM for its whole process. Its arguments are the name of a stack, the database, and the keys of the events to handle.
import assert from 'node:assert/strict'
import { EventEmitter, once } from 'node:events'
import { createOutbox } from '@inorder/core'
import type { Consumer } from '@inorder/core/consumer'
import { deliver } from '@inorder/core/testing'
import { until } from '@inorder/harness'
import { memoryBroker, memoryPublisher, memoryReceiver } from '@inorder/relay-memory'
import { Inject, Injectable, Module } from '@nestjs/common'
import { NestFactory } from '@nestjs/core'
import { consumerToken, InorderModule, InorderOutbox } from '../../src/index.ts'
import { type Stack, stacks } from './stacks.ts'

const [name, url = '', ...keys] = process.argv.slice(2)
const stack: Stack = await stacks[name as keyof typeof stacks](url)
const { client, handlerTransactions, Transactional } = stack

@Injectable()
class Billing {
  @Inject(InorderOutbox) private readonly outbox!: InorderOutbox

  @Transactional()
  async charge(key: string, payment?: Promise<unknown>): Promise<void> {
    await payment
    await stack.insertCharge(key)
    await this.outbox.core.enqueue(stack.tx(), { topic: 'charges', key, payload: {} })
  }
}

/** The first attempt for each key. A slow attempt continues only when its retry has begun. */
const faults: Record<string, (billing: Billing, key: string, retry: Promise<unknown>) => Promise<unknown>> = {
  'fails after its write': (billing, key) => billing.charge(key).then(() => Promise.reject(new Error('No mail'))),
  'times out after its write': (billing, key, retry) => billing.charge(key).then(() => retry),
  'times out before it calls the service': (billing, key, retry) => retry.then(() => billing.charge(key)),
  'times out inside the service': (billing, key, retry) => billing.charge(key, retry),
  'fails beside a running call': (billing, key, retry) => billing.charge(key, retry),
  'never ends': (billing, key) => billing.charge(key).then(() => new Promise(() => undefined)),
}
const retries = new EventEmitter()
const firstAttempts = new Map<string, Promise<unknown>>()

function handle(billing: Billing, key: string): Promise<unknown> {
  retries.emit(key)
  const fault = faults[key.replace(/ \d+$/, '')]
  if (fault === undefined) throw new Error(`The key "${key}" names no fault.`)
  if (firstAttempts.has(key)) return billing.charge(key)
  const attempt = fault(billing, key, once(retries, key))
  firstAttempts.set(key, key.startsWith('never ends') ? Promise.resolve() : attempt)
  return key.startsWith('fails beside') ? Promise.all([attempt, Promise.reject(new Error('No mail'))]) : attempt
}

const broker = memoryBroker()
const outbox = createOutbox({ client })
await outbox.migrate()
await outbox.transaction((tx) =>
  outbox.enqueue(
    tx,
    keys.map((key) => ({ topic: 'orders', key, payload: {} })),
  ),
)
await outbox.relay({ publisher: memoryPublisher(broker) }).drain()

/* eslint-disable @typescript-eslint/no-extraneous-class -- NestJS wants a class for every module. */
@Module({ providers: [Billing], exports: [Billing] })
class BillingModule {}

const receiver = memoryReceiver(broker)
const consumerModule = InorderModule.forConsumer({
  name: 'billing',
  migrate: true,
  outboxes: [InorderOutbox],
  imports: [BillingModule],
  inject: [Billing],
  useFactory: (billing: Billing) => ({
    client,
    db: handlerTransactions,
    receiver,
    handlers: { orders: ({ key }) => handle(billing, String(key)) },
    handlerTimeoutMs: 2000,
    backoffMinMs: 0,
  }),
})
const imports = [...stack.imports, InorderModule.forRoot({ outbox }), consumerModule]
const application = await NestFactory.createApplicationContext({ module: class Application {}, imports })
/* eslint-enable @typescript-eslint/no-extraneous-class */

const consumer = application.get<Consumer>(consumerToken('billing'))
await until(() => assert.equal(consumer.counts().handled, keys.length), { timeoutMs: 90_000 })
await Promise.allSettled(firstAttempts.values())

for (const [key, options] of Object.entries({ 'test with db': { db: handlerTransactions }, 'test without db': {} })) {
  const handlers = { orders: () => application.get(Billing).charge(key) }
  await deliver({ client, handlers, ...options }, { topic: 'orders', key, payload: {} }, { rollBack: true })
}
await application.close()
await stack.close()

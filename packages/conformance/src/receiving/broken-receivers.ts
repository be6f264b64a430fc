import { randomUUID } from 'node:crypto'
import { setTimeout as delay } from 'node:timers/promises'
import type { ReceivedMessage, Receiver, ReceiverContext } from '@inorder/core'
import { receiverCaseNames as names } from './receiver-cases.ts'
import type { ReceiverSubject } from './receiver-subject.ts'

/** A correct receiver with one fault, and the cases that must detect it. */
export interface BrokenReceiver {
  /** A description of the fault. */
  readonly name: string
  /** The names of exactly the cases that fail with it. */
  readonly breaks: readonly string[]
  readonly wrap: (receiver: Receiver) => Receiver
}

/** The same subject with every receiver broken. */
export function breakReceivers(subject: ReceiverSubject, broken: BrokenReceiver): ReceiverSubject {
  const createReceiver = (topic: string): Receiver => broken.wrap(subject.createReceiver(topic))
  return Object.assign(Object.create(subject) as ReceiverSubject, { createReceiver })
}

/** Changes what each connection of the correct receiver is given. */
function given(change: (context: ReceiverContext) => Partial<ReceiverContext>): BrokenReceiver['wrap'] {
  return (receiver) => ({ ...receiver, receive: (context) => receiver.receive({ ...context, ...change(context) }) })
}

function changing(change: (message: ReceivedMessage) => Partial<ReceivedMessage>): BrokenReceiver['wrap'] {
  return given(({ store }) => ({
    store: (messages) =>
      store(messages.map((each) => ({ raw: each.raw, decode: () => each.decode(), ...change(each) }))),
  }))
}

/** At least one broken receiver for every case. The first three each break one rule of `receive`. */
export const brokenReceivers: readonly BrokenReceiver[] = [
  {
    name: 'stores the messages of a batch at the same time',
    breaks: [names.gap],
    wrap: given(({ store }) => ({
      store: (messages) => Promise.all(messages.map((message) => store([message]))).then(() => undefined),
    })),
  },
  {
    name: 'acknowledges a batch of several messages although store rejected',
    breaks: [names.loss],
    wrap: given(({ store }) => ({
      store: (messages) => (messages.length > 1 ? store(messages).catch(() => undefined) : store(messages)),
    })),
  },
  {
    name: 'returns a batch to the broker when store takes 250 ms',
    breaks: [names.wait],
    wrap: given(({ store }) => ({
      store: (messages) =>
        Promise.race([store(messages), delay(250).then(() => Promise.reject(new Error('store took too long')))]),
    })),
  },
  {
    name: 'starts at the oldest message with each connection',
    breaks: [names.acknowledged],
    wrap: given(() => ({ name: randomUUID() })),
  },
  {
    name: 'turns a tombstone into an empty payload',
    breaks: [names.content],
    wrap: changing((message) => ({
      decode: () => ({ ...message.decode(), payload: message.decode().payload ?? new Uint8Array() }),
    })),
  },
  {
    name: 'puts the tag of the delivery into raw',
    breaks: [names.foreign],
    wrap: changing(({ raw }) => ({ raw: [raw, randomUUID()] })),
  },
  {
    name: 'has the same raw for every message',
    breaks: [names.foreign],
    wrap: changing(() => ({ raw: 'unreadable' })),
  },
  {
    name: 'misses an abort that came before the call',
    breaks: [names.abort],
    wrap: (receiver) => ({
      ...receiver,
      receive: (context) => (context.signal.aborted ? new Promise(() => undefined) : receiver.receive(context)),
    }),
  },
]

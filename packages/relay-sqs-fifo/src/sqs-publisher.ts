import { GetQueueAttributesCommand, ListQueuesCommand, SendMessageBatchCommand } from '@aws-sdk/client-sqs'
import type { Publisher } from '@inorder/core'
import { eachAttempt, noteAttempt } from './batch.ts'
import { findingsOf } from './failure.ts'
import { openerOf, sqsPublisherTable, settingsOf, type SqsFifoPublisherOptions } from './options.ts'
import { createPublisher } from './publisher.ts'
import { addressOf, lookUpUrl } from './queue-url.ts'
import type { Service } from './sqs-or-sns.ts'

const sqs: Service = {
  title: 'SQS',
  owner: 'sqsFifoPublisher',
  noun: 'queue',
  mostBytes: 1_048_576,
  hasFilters: false,
  knownForMs: Infinity,
  rightsOfCheck: 'sqs:GetQueueUrl and sqs:GetQueueAttributes',
  findingsOf,
}

/**
 * A publisher for Amazon SQS FIFO queues. An acknowledgement means that SQS has stored the message.
 *
 * @throws OutboxError OPTIONS_INVALID, naming every option that is wrong.
 *
 * @example
 * const publisher = sqsFifoPublisher({ config: { region: 'eu-central-1' }, queue: 'orders.fifo' })
 */
export function sqsFifoPublisher(options: SqsFifoPublisherOptions): Publisher {
  const open = openerOf(options)
  return createPublisher(sqs, settingsOf(options, sqs, sqsPublisherTable, [options.queue, options.queues]), () => {
    const { client, end } = open()
    return {
      end,
      address: () => addressOf(client),
      lookUp: (queue, signal) => lookUpUrl(client, queue, signal),
      hello: (queue, abortSignal) =>
        queue === undefined
          ? client.send(new ListQueuesCommand({ MaxResults: 1 }), { abortSignal })
          : lookUpUrl(client, queue, abortSignal),
      async attributes(QueueUrl, abortSignal) {
        const command = new GetQueueAttributesCommand({ QueueUrl, AttributeNames: ['All'] })
        return (await client.send(command, { abortSignal })).Attributes ?? {}
      },
      send(QueueUrl, Entries, attempts, abortSignal) {
        const command = new SendMessageBatchCommand({ QueueUrl, Entries })
        command.middlewareStack.add(
          (next) => (request) => noteAttempt(attempts, request.input.Entries, () => next(request)),
          eachAttempt,
        )
        return client.send(command, { abortSignal })
      },
    }
  })
}

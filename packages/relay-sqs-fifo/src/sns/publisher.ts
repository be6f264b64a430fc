import {
  GetTopicAttributesCommand,
  ListSubscriptionsByTopicCommand,
  ListTopicsCommand,
  PublishBatchCommand,
  SNSClient,
  type SNSClientConfig,
} from '@aws-sdk/client-sns'
import type { OutboxEvent, Publisher } from '@inorder/core'
import { listOption, nameOption, type OptionRule, required, syncFunctionOption } from '@inorder/core/adapter'
import type { TableOf } from '@inorder/core/internal/kit'
import { eachAttempt, noteAttempt } from '../batch.ts'
import { clientConfig } from '../client-options.ts'
import { isDenied } from '../failure.ts'
import { publisherTable, settingsOf, type SqsFifoPublisherOptions } from '../options.ts'
import { createPublisher } from '../publisher.ts'
import { addressOf } from '../queue-url.ts'
import type { Attributes, Service, ServiceClient } from '../sqs-or-sns.ts'

export interface SnsFifoPublisherOptions
  extends Pick<SqsFifoPublisherOptions, 'format' | 'binary' | 'cloudEvents' | 'maxRun' | 'concurrency'> {
  /**
   * An existing client of the AWS SDK. Inorder never destroys it, so your own code can use it too. Do not set both `client`
   * and `config`.
   */
  readonly client?: SNSClient
  /**
   * The configuration of the AWS SDK, such as `{ region: 'eu-central-1' }`. Inorder creates its own client from it, and adds
   * timeouts.
   */
  readonly config?: SNSClientConfig
  /**
   * The ARN of the SNS topic, which must end with `.fifo`. To use several SNS topics, pass a function that returns the ARN
   * for an event. It must return the same ARN for events that have to stay in order.
   */
  readonly topic: string | ((event: OutboxEvent) => string)
  /**
   * The SNS topics that the publisher's health check inspects even before an event was published to them. List them so that
   * the command `doctor` finds a mistake before the first event does. Default: `topic`, or none if `topic` is a function.
   */
  readonly topics?: readonly string[]
  /** The name of the publisher in logs. Default: `'sns-fifo'`. */
  readonly name?: string
  /**
   * The largest message that is published, in bytes, including its attributes. A larger event fails immediately. Raise it,
   * up to 1 MiB, if your SNS topic has a larger `MaximumMessageSize`. Default: 256 KiB.
   */
  readonly maxEventBytes?: number
}

const arn = /^arn:[\w-]+:sns:([\w-]+):\w+:[\w-]+\.fifo$/
const mustBeArn = 'must be the ARN of a FIFO topic, as in arn:aws:sns:eu-central-1:123456789012:orders.fifo'
const arnOption: OptionRule = {
  check: (value) => (typeof value === 'string' && arn.test(value) ? undefined : mustBeArn),
}

export const snsPublisherTable: TableOf<SnsFifoPublisherOptions, 'maxEventBytes'> = {
  ...publisherTable,
  name: { ...nameOption(), default: 'sns-fifo' },
  topic: required({ check: (value) => (typeof value === 'function' ? syncFunctionOption() : arnOption).check(value) }),
  topics: listOption(arnOption),
}

const sns: Service = {
  title: 'SNS',
  owner: 'snsFifoPublisher',
  noun: 'topic',
  mostBytes: 262_144,
  hasFilters: true,
  knownForMs: 5000,
  rightsOfCheck: 'sns:GetTopicAttributes',
  findingsOf: (topic, attributes) =>
    dropsMessages(attributes)
      ? [
          {
            severity: 'error',
            what: `The topic ${topic} has no subscription, so SNS would drop its events`,
            fix: 'Subscribe a FIFO queue. If the topic already has a subscription, allow sns:ListSubscriptionsByTopic',
          },
        ]
      : [],
}

function dropsMessages({ SubscriptionsConfirmed, ArchivePolicy = '' }: Attributes): boolean {
  return SubscriptionsConfirmed === '0' && !ArchivePolicy.includes('MessageRetentionPeriod')
}

/** Whether SNS lists a confirmed subscription of the topic. The answer is false if the role may not read that list. */
async function listsSubscription(client: SNSClient, TopicArn: string, abortSignal: AbortSignal): Promise<boolean> {
  let NextToken: string | undefined
  try {
    do {
      const page = await client.send(new ListSubscriptionsByTopicCommand({ TopicArn, NextToken }), { abortSignal })
      // A subscription that gets no messages has a word such as PendingConfirmation in place of its ARN.
      if (page.Subscriptions?.some(({ SubscriptionArn }) => SubscriptionArn?.startsWith('arn:'))) return true
      NextToken = page.NextToken
    } while (NextToken)
  } catch (error) {
    if (!isDenied(error, TopicArn)) throw error
  }
  return false
}

/**
 * A publisher for Amazon SNS FIFO topics, which give each event to several SQS FIFO queues. An acknowledgement means that SNS
 * has stored the message, and not that a queue has.
 *
 * @throws OutboxError OPTIONS_INVALID, naming every option that is wrong.
 *
 * @example
 * const topic = 'arn:aws:sns:eu-central-1:123456789012:orders.fifo'
 * const publisher = snsFifoPublisher({ config: { region: 'eu-central-1' }, topic })
 */
export function snsFifoPublisher(options: SnsFifoPublisherOptions): Publisher {
  return createPublisher(sns, settingsOf(options, sns, snsPublisherTable, [options.topic, options.topics]), () =>
    openClient(options),
  )
}

function openClient({ client: given, config }: SnsFifoPublisherOptions): ServiceClient {
  const client = given ?? new SNSClient(clientConfig(config))

  async function attributes(TopicArn: string, abortSignal: AbortSignal): Promise<Attributes> {
    const [there, here] = [arn.exec(TopicArn)?.[1], await client.config.region()]
    if (there === undefined) throw new Error(`The option topic ${mustBeArn}, got ${TopicArn}`)
    if (there !== here)
      throw new Error(
        `The topic ${TopicArn} is in ${there}, but the client uses ${here}. Set the client's region to ${there}`,
      )
    const found = (await client.send(new GetTopicAttributesCommand({ TopicArn }), { abortSignal })).Attributes ?? {}
    // The number of subscriptions is only a statistic, which LocalStack and moto always leave at 0.
    const isMiscounted = dropsMessages(found) && (await listsSubscription(client, TopicArn, abortSignal))
    return isMiscounted ? { ...found, SubscriptionsConfirmed: undefined } : found
  }

  return {
    attributes,
    address: () => addressOf(client),
    hello: (topic, abortSignal) =>
      topic === undefined ? client.send(new ListTopicsCommand({}), { abortSignal }) : attributes(topic, abortSignal),
    async lookUp(topic, signal) {
      const found = await attributes(topic, signal).catch((error: unknown) => {
        if (!isDenied(error, topic)) throw error
        return {}
      })
      const [finding] = sns.findingsOf(topic, found, sns.mostBytes)
      if (finding !== undefined) throw new Error(`${finding.what}. ${finding.fix}`)
      return topic
    },
    send(TopicArn, entries, attempts, abortSignal) {
      const PublishBatchRequestEntries = entries.map(({ MessageBody, ...entry }) => ({
        ...entry,
        Message: MessageBody,
      }))
      const command = new PublishBatchCommand({ TopicArn, PublishBatchRequestEntries })
      command.middlewareStack.add(
        (next) => (request) => {
          const sent = request.input.PublishBatchRequestEntries?.map((entry) => ({
            ...entry,
            MessageBody: entry.Message,
          }))
          return noteAttempt(attempts, sent, () => next(request))
        },
        eachAttempt,
      )
      return client.send(command, { abortSignal })
    },
    end() {
      if (given === undefined) client.destroy()
    },
  }
}

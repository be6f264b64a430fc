import { available, type OwnServer, startFauxqs, startKafka, startRabbitMq, startRedis } from '@inorder/harness'
import { Redis } from 'ioredis'

export const brokerNames = ['redis', 'kafka', 'rabbitmq', 'sqs'] as const
export type BrokerName = (typeof brokerNames)[number]

/** How a broker treats an order that is too large. */
export interface Refusal {
  /** Counted failures after which the row is failed. */
  readonly attempts: number
  /** Makes the broker accept it. Absent if only another setting of the publisher could. */
  lift?(): Promise<void>
}

/** A private broker, which a scenario may stop and start. */
export interface BrokerServer extends AsyncDisposable {
  /** Variables with its address, for the processes of the system. */
  readonly variables: Readonly<Record<string, string>>
  down(): Promise<void>
  up(): Promise<void>
  /** Whether it drops a repeated event, so that no consumer sees it. */
  readonly dropsDuplicates: boolean
  /** Makes it refuse orders of more than a megabyte. */
  refuseLargeOrders(): Promise<Refusal>
}

/** The emulator of SNS and SQS is a package of npm. */
export const canStart = (broker: BrokerName): boolean => broker === 'sqs' || available(broker, { own: true })

/** The publisher knows the limit of these brokers, so it does not try. */
const byItself = (): Promise<Refusal> => Promise.resolve({ attempts: 1 })

export const startBroker: Readonly<Record<BrokerName, () => Promise<BrokerServer>>> = {
  async redis() {
    const server = await startRedis({ appendOnly: true })
    const limit = async (bytes: string): Promise<void> => {
      const redis = new Redis(server.url)
      await redis.config('SET', 'client-query-buffer-limit', bytes)
      redis.disconnect()
    }
    return {
      ...killed(server),
      variables: { REDIS_URL: server.url },
      // Redis sends no answer that names the event: it closes the connection. So each attempt has an unknown outcome.
      async refuseLargeOrders() {
        await limit('1mb')
        return { attempts: 10, lift: () => limit('1gb') }
      },
    }
  },
  async kafka() {
    const server = await startKafka()
    return { ...killed(server), variables: { KAFKA_BROKERS: server.broker }, refuseLargeOrders: byItself }
  },
  async rabbitmq() {
    const server = await startRabbitMq({ settings: { max_message_size: '1048576' } })
    return { ...killed(server), variables: { RABBITMQ_URL: server.url }, refuseLargeOrders: byItself }
  },
  async sqs() {
    const server = await startFauxqs()
    return {
      variables: {
        SQS_ENDPOINT: server.endpoint,
        SNS_ENDPOINT: server.endpoint,
        AWS_ACCOUNT_ID: '000000000000',
        AWS_REGION: 'us-east-1',
        AWS_ACCESS_KEY_ID: 'any',
        AWS_SECRET_ACCESS_KEY: 'any',
      },
      // The emulator keeps everything in memory, so it is frozen and not killed.
      async down() {
        server.pause()
      },
      async up() {
        server.resume()
      },
      dropsDuplicates: true,
      refuseLargeOrders: byItself,
      [Symbol.asyncDispose]: () => server.stop(),
    }
  },
}

function killed(server: OwnServer): Pick<BrokerServer, 'down' | 'up' | 'dropsDuplicates' | typeof Symbol.asyncDispose> {
  return {
    down: () => server.kill(),
    up: () => server.restart(),
    dropsDuplicates: false,
    [Symbol.asyncDispose]: () => server.stop(),
  }
}

import { GetQueueUrlCommand, type SQSClient } from '@aws-sdk/client-sqs'

/**
 * The URL of a queue that is given by its name, ARN or URL. A URL is used without a lookup.
 *
 * @throws Error when the queue is in another region than the client, which would look for one of the same name in its
 * own.
 * @throws the client's error, QueueDoesNotExist for an unknown name.
 */
export async function lookUpUrl(client: SQSClient, queue: string, abortSignal: AbortSignal): Promise<string> {
  const [there, here] = [regionOf(queue), await client.config.region()]
  if (there !== undefined && there !== here)
    throw new Error(
      `The queue ${queue} is in ${there}, but the client uses ${here}. Set the client's region to ${there}`,
    )
  if (/^https?:\/\//.test(queue)) return queue
  const [, , , , account, nameOfArn] = queue.split(':')
  const owner = account === undefined || account === '' ? {} : { QueueOwnerAWSAccountId: account }
  const command = new GetQueueUrlCommand({ QueueName: nameOfArn ?? queue, ...owner })
  const { QueueUrl: url } = await client.send(command, { abortSignal })
  if (url === undefined) throw new Error(`SQS returned no URL for the queue ${queue}`)
  return url
}

/** The region in an ARN or a URL of AWS: `sqs.eu-central-1.amazonaws.com`, also with FIPS or of a VPC endpoint. */
export function regionOf(queue: string): string | undefined {
  const inUrl = /^https?:\/\/(?:[\w-]+\.)*sqs(?:-fips)?\.([\w-]+)\.(?:vpce\.)?(?:amazonaws\.com|api\.aws)\b/
  return (inUrl.exec(queue) ?? /^arn:[\w-]+:sqs:([\w-]+):/.exec(queue))?.[1]
}

/** The configured endpoint of the client, or else its region. */
export async function addressOf({
  config,
}: {
  readonly config: Pick<SQSClient['config'], 'endpoint' | 'region'>
}): Promise<string> {
  if (config.endpoint === undefined) return await config.region()
  const { protocol, hostname, port } = await config.endpoint()
  return `${protocol}//${hostname}${port === undefined ? '' : `:${port}`}`
}

/** All endpoints of a region reach the same queues, so they count as one host. An address is a region, or the URL of an endpoint. */
export function hostOf(address: string): string {
  const region = /(?:^|\.)([a-z]{2,4}(?:-[a-z]+)+-\d)(?:$|\.vpce\.|\.amazonaws\.|\.api\.aws)/.exec(address)?.[1]
  return region === undefined ? (URL.parse(address)?.hostname ?? address) : `${region}.amazonaws.com`
}

import { credentialsError, sortClientOptions } from '@inorder/core/internal/kit'
import type { SQSClientConfig } from '@aws-sdk/client-sqs'

/**
 * By default a server that does not answer blocks a call for fifteen minutes, and `requestTimeout` alone only writes a
 * warning.
 */
const timeouts = { connectionTimeout: 3000, requestTimeout: 10_000, throwOnRequestTimeout: true }

/** The same for SQS and SNS. */
type Common = Pick<SQSClientConfig, 'requestHandler' | 'credentials' | 'maxAttempts'>

/**
 * The configuration of our own client. Every option is passed on, because none changes a message. Attempts of the SDK
 * are safe in any number: the group has no other message in flight, and the id does not change.
 */
export function clientConfig<Config extends Common>(config: Config | undefined): Config {
  const { requestHandler = {}, credentials, ...others } = defined<Common>(config)
  const isHandler = typeof requestHandler === 'function' || 'handle' in Object(requestHandler)
  return {
    maxAttempts: 3,
    ...others,
    requestHandler: isHandler ? requestHandler : { ...timeouts, ...defined(requestHandler) },
    ...(credentials === undefined ? {} : { credentials: naming(credentials) }),
  } as Config
}

function defined<Given extends object>(given: Given | undefined): Partial<Given> {
  return sortClientOptions('', given, {}, () => 'passed').passed()
}

type Credentials = NonNullable<SQSClientConfig['credentials']>

/** The SDK passes on the error of a function for credentials as if the request had failed. */
function naming(credentials: Credentials): Credentials {
  if (typeof credentials !== 'function') return credentials
  return async (properties) => {
    try {
      return await credentials(properties)
    } catch (error) {
      throw credentialsError('config.credentials', error)
    }
  }
}

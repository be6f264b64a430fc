/** The subject of an AWS error, which decides what happens to its event. */
export type Subject =
  /** The message. SQS never accepts it: the event fails. */
  | 'message'
  /** The queue, its key, or the rights on them. Nothing was stored, and this queue is unavailable until someone acts. */
  | 'queue'
  /** Too many requests. Nothing was stored, and the queue is briefly unavailable. */
  | 'throttle'
  /** The credentials, the clock or the address of the caller. Nothing was stored, and no queue is available. */
  | 'caller'
  /** The service, which failed. The message may have been stored. */
  | 'service'

/**
 * The errors that AWS documents for SendMessageBatch, PublishBatch and all of its services, and those that the SDK knows. Names
 * are as returned by `plainName`.
 */
const answers: Readonly<Record<Subject, readonly string[]>> = {
  message: [
    'BatchRequestTooLong',
    'InvalidAttributeName',
    'InvalidAttributeValue',
    'InvalidMessageContents',
    'InvalidParameter',
    'InvalidParameterCombination',
    'InvalidParameterValue',
    'MissingParameter',
    'ParameterValueInvalid',
    'RequestEntityTooLarge',
    'Validation',
    'ValidationError',
  ],
  queue: [
    'AccessDenied',
    'AuthorizationError',
    'BatchEntryIdsNotDistinct',
    'EmptyBatchRequest',
    'InvalidAddress',
    'InvalidBatchEntryId',
    'InvalidSecurity',
    'NonExistentQueue',
    'NotAuthorized',
    'NotFound',
    'QueueDeletedRecently',
    'QueueDoesNotExist',
    'ResourceNotFound',
    'TooManyEntriesInBatchRequest',
    'UnsupportedOperation',
  ],
  throttle: [
    'BandwidthLimitExceeded',
    'EC2Throttled',
    'LimitExceeded',
    'OverLimit',
    'PriorRequestNotComplete',
    'ProvisionedThroughputExceeded',
    'RequestLimitExceeded',
    'RequestThrottled',
    'SlowDown',
    'Throttled',
    'Throttling',
    'TooManyRequests',
    'TransactionInProgress',
  ],
  caller: [
    'AuthFailure',
    'CredentialsProviderError',
    'ExpiredToken',
    'IncompleteSignature',
    'InvalidAction',
    'InvalidClientTokenId',
    'InvalidQueryParameter',
    'InvalidSignature',
    'MalformedQueryString',
    'MissingAction',
    'MissingAuthenticationToken',
    'OptInRequired',
    'RequestExpired',
    'RequestInTheFuture',
    'RequestTimeTooSkewed',
    'SignatureDoesNotMatch',
    'UnrecognizedClient',
  ],
  service: ['InternalError', 'InternalFailure', 'InternalServerError', 'RequestTimeout', 'ServiceUnavailable'],
}

const subjects: ReadonlyMap<string, Subject> = new Map(
  Object.entries(answers).flatMap(([subject, names]) => names.map((name) => [name, subject as Subject] as const)),
)

/**
 * The SDK has its own names for the errors of a call. An older endpoint and a single entry of a batch use those of the
 * query protocol: `AWS.SimpleQueueService.NonExistentQueue`, `KMS.ThrottlingException`.
 */
function plainName(name: string): string {
  return name.replace(/^AWS\.SimpleQueueService\./, '').replace(/Exception$/, '')
}

/** The subject of an error with this name or code; undefined when AWS does not document it. */
export function subjectOf(name: string): Subject | undefined {
  // The key belongs to the queue, whatever its error is.
  if (/^kms/i.test(name)) return /throttl/i.test(name) ? 'throttle' : 'queue'
  return subjects.get(plainName(name))
}

import { diag } from '@opentelemetry/api'

/**
 * Runs code that only observes. An error of the user's processor, sampler or reader goes to OpenTelemetry's own logger
 * only. An event that was published must not be published again because it could not be counted.
 */
export function guarded<T>(observe: () => T): T | undefined {
  try {
    return observe()
  } catch (error) {
    diag.error('Inorder could not record telemetry of a relay or a consumer', error)
    return undefined
  }
}

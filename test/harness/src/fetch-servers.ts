import { elasticMqLibrary } from './elasticmq.ts'
import { javaClassPath } from './java-library.ts'
import { kafkaLibrary } from './kafka.ts'
import { rabbitMqPrograms } from './rabbitmq.ts'

/**
 * Fetches the servers that tests would fetch on demand, without their time limits. A failed download is not an error here: the
 * test that needs it tries again, and reports it.
 */
export async function fetchServers(): Promise<void> {
  // One at a time: Maven keeps all downloads in one place.
  for (const library of [kafkaLibrary, elasticMqLibrary]) await javaClassPath(library).catch(() => undefined)
  await rabbitMqPrograms().catch(() => undefined)
}

import { createRequire } from 'node:module'

export type KafkaClient = '@platformatic/kafka' | 'kafkajs'

/**
 * Chooses the Kafka client for code in `file`. That is `@platformatic/kafka`, which needs less CPU time for an event, unless kafkajs
 * is the only installed client. It loads neither client, so a damaged installation fails later instead of changing the choice.
 */
export function kafkaClientFor(file: string): KafkaClient {
  // The adapter imports the client, and with pnpm it can see other packages than the project does.
  const importer = resolve('@inorder/relay-kafka/package.json', file) ?? file
  const isInstalled = (client: KafkaClient): boolean => resolve(client, importer) !== undefined
  return isInstalled('kafkajs') && !isInstalled('@platformatic/kafka') ? 'kafkajs' : '@platformatic/kafka'
}

function resolve(specifier: string, from: string): string | undefined {
  try {
    return createRequire(from).resolve(specifier)
  } catch {
    return undefined
  }
}

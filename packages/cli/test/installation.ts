import { cpSync, globSync, mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { onTestFinished } from 'vitest'
import type { KafkaClient } from '../src/kafka-client.ts'
import { type Program, startProgram } from './program.ts'

/**
 * Copies the command line and the adapter for Kafka out of this repository, which has both Kafka clients, and gives them only
 * `clients`. Returns a function that runs a command of that copy, in a project that has the adapter.
 */
export function installationWith(
  clients: readonly KafkaClient[],
): (args: readonly string[], env?: NodeJS.ProcessEnv) => Program {
  const folder = mkdtempSync(join(tmpdir(), 'inorder-installation-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const missing = (['@platformatic/kafka', 'kafkajs'] as const).filter((client) => !clients.includes(client))
  for (const name of ['cli', 'relay-kafka']) {
    const [source, copy] = [join(import.meta.dirname, '../..', name), join(folder, name)]
    for (const part of ['package.json', 'src']) cpSync(join(source, part), join(copy, part), { recursive: true })
    for (const dependency of globSync(['[a-z]*', '@*/*'], { cwd: join(source, 'node_modules') })) {
      if (missing.some((client) => client === dependency)) continue
      const [original, link] = [join(source, 'node_modules', dependency), join(copy, 'node_modules', dependency)]
      mkdirSync(dirname(link), { recursive: true })
      symlinkSync(dependency === '@inorder/relay-kafka' ? join(folder, 'relay-kafka') : realpathSync(original), link)
    }
  }
  const project = join(folder, 'cli')
  return (args, env = {}) => startProgram([join(project, 'src/main.ts'), ...args], project, onTestFinished, env)
}

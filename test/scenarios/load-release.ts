import { mkdir, rm, symlink, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type * as current from '@inorder/core'
import type * as currentConsumer from '@inorder/core/consumer'
import { extractCommit } from '@inorder/harness'
import type * as currentRedis from '@inorder/relay-redis-streams'

export type Version = typeof current & typeof currentConsumer & typeof currentRedis

/** Loads the core of a release together with the Redis adapter of the same release. */
export async function loadRelease(commit: string, open: AsyncDisposableStack): Promise<Version> {
  const packages = ['core', 'relay-redis-streams']
  const folder = await extractCommit(
    commit,
    ...packages.flatMap((name) => [`packages/${name}/src`, `packages/${name}/package.json`]),
  )
  open.defer(() => rm(folder, { recursive: true }))
  await mkdir(join(folder, 'node_modules/@inorder'), { recursive: true })
  for (const name of packages)
    await symlink(join(folder, 'packages', name), join(folder, 'node_modules/@inorder', name))
  await symlink(join(import.meta.dirname, '../node_modules/ioredis'), join(folder, 'node_modules/ioredis'))
  const entry = join(folder, 'release.ts')
  await writeFile(entry, [...packages, 'core/consumer'].map((name) => `export * from '@inorder/${name}'`).join('\n'))
  return (await import(entry)) as Version
}

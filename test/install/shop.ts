import { cp, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { runCommand } from '@inorder/harness'

/** Addresses of the servers for a program. */
export interface Addresses {
  readonly databaseUrl: string
  readonly redisUrl: string
}

/** A user's project outside this repository. */
export interface Shop extends AsyncDisposable {
  readonly folder: string
  /**
   * Installs from the registry.
   *
   * @throws Error when npm refuses, or gives anything but the wanted version of our packages.
   */
  install(version: string): Promise<void>
  run(program: string, args: readonly string[], addresses?: Addresses): Promise<string>
}

const ours = ['@inorder/core', '@inorder/cli', '@inorder/relay-redis-streams']
/**
 * The packages that each README tells users to install, and the types that a TypeScript program for Node needs anyway.
 */
const theirs = ['pg@8', 'ioredis@6', 'typescript@6', '@types/node@20', '@types/pg@8']

/** @param npmrc the registry with the packages of this repository */
export async function openShop(npmrc: string): Promise<Shop> {
  const folder = await mkdtemp(join(tmpdir(), 'inorder-shop-'))
  await writeFile(join(folder, '.npmrc'), npmrc)
  await writeFile(join(folder, 'package.json'), '{ "name": "shop", "private": true }\n')
  await cp(fileURLToPath(new URL('user', import.meta.url)), folder, { recursive: true })
  const run: Shop['run'] = (program, args, addresses) => {
    const env = addresses ? { DATABASE_URL: addresses.databaseUrl, REDIS_URL: addresses.redisUrl } : {}
    return runCommand(program, args, { cwd: folder, env })
  }
  return {
    folder,
    run,
    async install(version) {
      const packages = ours.map((name) => `${name}@${version}`)
      await run('npm', ['install', '--no-audit', '--no-fund', '--prefer-offline', ...packages, ...theirs])
      for (const name of ours) await mustBe(version, join(folder, 'node_modules', name, 'package.json'))
    },
    [Symbol.asyncDispose]: () => rm(folder, { recursive: true, force: true }),
  }
}

async function mustBe(version: string, file: string): Promise<void> {
  const installed = JSON.parse(await readFile(file, 'utf8')) as { version: string }
  if (installed.version !== version)
    throw new Error(`npm installed ${installed.version} instead of ${version}: ${file}`)
}

import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { missingServers } from '@inorder/harness'
import { root } from '../run-tool.mjs'
import { ownFiles } from '../text-checks.mjs'
import { isInputOf, type Part } from './parts.ts'

// The cache of turbo cannot remember the passes. It counts every file of core, including each test, as an input of every task of
// the root, because the root depends on that package.

/** The record of a part that has passed. */
export interface Pass {
  readonly inputs: string
  readonly seconds: number
}

/** Returns a hash of the part's files and of what else decides which tests run, so that a pass with skipped tests does not last. */
export function hashInputs(part: Part): string {
  const settings = Object.entries(process.env).filter(([name]) => /^INORDER_(?!REQUIRE|TEST_LOGS)/.test(name))
  const hash = createHash('sha256').update(JSON.stringify([process.version, missingServers(), settings.sort()]))
  const paths = ownFiles(root).filter((path) => isInputOf(part, path))
  for (const path of paths.sort()) hash.update(`\0${path}\0`).update(readFileSync(join(root, path)))
  return hash.digest('hex')
}

const fileOf = (name: string): string => join(root, '.cache', 'release-run', `${name}.json`)

export function readPass(name: string): Pass | undefined {
  return existsSync(fileOf(name)) ? (JSON.parse(readFileSync(fileOf(name), 'utf8')) as Pass) : undefined
}

export function savePass(name: string, pass: Pass): void {
  mkdirSync(dirname(fileOf(name)), { recursive: true })
  writeFileSync(fileOf(name), JSON.stringify(pass))
}

export function forgetPass(name: string): void {
  rmSync(fileOf(name), { force: true })
}

import { basename, dirname } from 'node:path/posix'
import { literalsIn, statementsBesideReExports, testSwitchesIn } from './source-text.ts'

// Every rule is a pure function of a path and a content, and returns what is wrong with it in words.
export type Rule = (path: string, content: string) => string[]

// The demo of the command line is a shop with its own tables: its SQL is that of a user.
const SQL_HOMES = /^packages\/(core\/src\/.*(\.sql\.ts$|\bmigrations\/)|cli\/src\/demo\/)/

// In capitals a word is enough. In small letters it takes more of the statement, because prose begins with the same
// words. BEGIN, COMMIT, SET, LISTEN and their like are free: sessions and transactions are what a client is for.
const SQL_IN_CAPITALS =
  /^\s*(--.*\n\s*)*(SELECT|INSERT|UPDATE|DELETE|WITH|CREATE|ALTER|DROP|TRUNCATE|LOCK|NOTIFY|VALUES|CALL|DO|COPY|EXPLAIN|VACUUM|ANALYZE|GRANT)\s/
const SQL_IN_SMALL_LETTERS =
  /^\s*(select\s[\s\S]*\bfrom\b|insert into\s|update\s\S+\s+(as\s+\S+\s+)?set\s|delete from\s|with\s+(recursive\s+)?\w+\s+as\s*\(|(create|alter|drop)\s+(table|schema|index|unique index|type|view|function|sequence)\s|truncate\s+table\s|lock\s+table\s|select\s+\w+\()/

export const sqlFaults: Rule = (path, content) => {
  if (!/^packages\/[^/]+\/src\//.test(path) || SQL_HOMES.test(path)) return []
  return literalsIn(content)
    .filter((literal) => SQL_IN_CAPITALS.test(literal) || SQL_IN_SMALL_LETTERS.test(literal))
    .map(
      (literal) =>
        `${path}: SQL belongs in a file NAME.sql.ts next to this one: ${literal.trim().split('\n')[0] ?? ''}`,
    )
}

const MARK_HOMES = /\/(rows\.sql\.ts$|migrations\/)/
const MARK = '(unreadableTopic|damageType|erasedError|forgottenError|inOrderHeader|knownIdHeader|decodedIdHeader)'
const MARK_USES = [
  // The mark is spelled out.
  /inorder\.(unreadable|damage)|'(known-id|decoded-id|in-order)'|error text was erased|has purged events of that age\. It may/,
  // TypeScript or SQL compares it.
  new RegExp(String.raw`([=!]==|\bcase) ${MARK}|${MARK} [=!]==|(=|<>|->>|distinct from) '?\$\{(\w+\()?${MARK}`),
  /failed_at is not null|count\((e\.)?failed_at\)/,
]

export const markFaults: Rule = (path, content) => {
  if (!/^packages\/[^/]+\/src\//.test(path) || MARK_HOMES.test(path)) return []
  return content
    .split('\n')
    .filter((line) => !/^\s*(\/\/|\/?\*)/.test(line) && MARK_USES.some((use) => use.test(line)))
    .map((line) => `${path}: ask postgres/schema/rows.sql.ts what kind of row this is: ${line.trim()}`)
}

const KEBAB = /^\.?[a-z0-9]+(-[a-z0-9]+)*(\.[a-z0-9]+(-[a-z0-9]+)*)*$/
const CAPITALS = /^([A-Z]+(_[A-Z]+)*(\.md)?|Dockerfile)$/
const SAYS_NOTHING = /^(utils?|helpers?|common|misc|jobs?|tasks?|managers?|services?|data|infos?)$/
const SAYS_NOTHING_ALONE = /^(types?|lib|libs|shared|constants|functions)$/

/** The folders of test/tiers/projects.ts, and the samples that other tests run. */
const IN_A_TIER =
  /^(packages\/[^/]+\/test|test|examples|benchmarks\/test|docs\/samples)\/[^.]+(\.unit|\.release)?\.test\.ts$/

export const nameFaults: Rule = (path) => {
  const faults: string[] = []
  const folders = dirname(path) === '.' ? [] : dirname(path).split('/')
  const file = basename(path)
  if (!KEBAB.test(file) && !CAPITALS.test(file)) faults.push(`${path}: a file is named in kebab-case`)
  if (/\.(spec|tests?)\.[cm]?[jt]sx?$/.test(file) && !IN_A_TIER.test(path))
    faults.push(`${path}: a test is in a test folder, and ends in .unit.test.ts, .test.ts or .release.test.ts`)
  for (const part of [...folders, file]) {
    const name = part.replace(/^\./, '').split('.')[0] ?? ''
    const empty = SAYS_NOTHING_ALONE.test(name) || name.split('-').some((word) => SAYS_NOTHING.test(word))
    if (empty) faults.push(`${path}: "${name}" does not say what is inside`)
  }
  return faults
}

export const indexFaults: Rule = (path, content) => {
  if (basename(path) !== 'index.ts') return []
  return statementsBesideReExports(content).map((line) => `${path}: an index only re-exports, but has: ${line}`)
}

const FORBIDDEN_SWITCH = /^(only|skip|todo|fails|retry|repeats)$/

export const switchFaults: Rule = (path, content) => {
  if (!/(^|\/)test\/|\.test\.ts$/.test(path)) return []
  return [...testSwitchesIn(content)]
    .filter((name) => FORBIDDEN_SWITCH.test(name))
    .map(
      (name) =>
        `${path}: remove "${name}", because a test always runs, and runs once. For a missing server, use skipIf.`,
    )
}

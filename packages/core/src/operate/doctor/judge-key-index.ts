import type { Names } from '../../postgres/schema/names.ts'
import { createKeyIndexSql, dropKeyIndexSql, keyIndex, type SearchFacts } from '../inspect/key-index.sql.ts'
import { needsKeyIndex } from '../inspect/key-index.ts'
import { cautiousSql, type Found, sql } from './finding.ts'

const unusable = {
  invalid: {
    problem: 'is invalid, because its build failed or has not finished',
    caution: 'If pg_stat_progress_create_index shows that the build is still running, wait for it instead.',
  },
  different: {
    problem: 'has another definition than Inorder expects',
    caution: 'If your own queries need the existing index, rename it instead of dropping it.',
  },
}

/** The index is optional, so no finding about it is an error. */
export function judgeKeyIndex(names: Names, facts: SearchFacts): Found[] {
  const { keyIndex: state, tableBytes } = facts
  const evidence = { index: keyIndex, indexState: state, tableBytes }
  if (state === 'invalid' || state === 'different') {
    const { problem, caution } = unusable[state]
    const what = `The optional index ${keyIndex} ${problem}. Searches for a key do not use it, but it can still slow down writes.`
    const fix = cautiousSql(caution, dropKeyIndexSql(names), createKeyIndexSql(names))
    return [{ severity: 'warning', what, evidence, fix }]
  }
  if (!needsKeyIndex(facts)) return []
  const what = `A search for the history of a key reads the whole event table, which has ${Math.round(tableBytes / 2 ** 20)} MB. If you often search for keys, create the optional index ${keyIndex}. It costs one more index entry for each event.`
  return [{ severity: 'info', what, evidence, fix: sql(createKeyIndexSql(names)) }]
}

import type { Names } from '../schema/names.ts'
import { isRepeatSql } from '../schema/repeats.sql.ts'
import { enqueueSql } from './0002-enqueue-function.ts'
import { cancelFunctionSql } from './0009-cancel-function.ts'
import { keepDueEventInPlace } from './0009-commit-order.ts'
import { orReplace } from './migration.ts'

// This is the part of `0011-beginnings` that lets the functions `enqueue` and `cancel` do nothing in a transaction that repeats the past
// for a backfill. They answer as their twins in TypeScript do. It locks no table.

const returnIfRepeat = (answer: string): string => `  if ${isRepeatSql} then\n    return ${answer};\n  end if;\n`

export const cancelUnlessRepeatSql = (names: Names): readonly string[] =>
  cancelFunctionSql(names, returnIfRepeat('false'))

export const ignoreRepeatsSql = (names: Names): string[] => [
  orReplace(enqueueSql(names, returnIfRepeat('0') + keepDueEventInPlace)),
  ...cancelUnlessRepeatSql(names),
]

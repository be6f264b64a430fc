import { afterAll, aroundEach } from 'vitest'
import { dropDatabasesAfter, dropDatabasesOfFile } from './fresh-database.ts'

// Vitest runs this file before each test file, so these hooks end after the hooks in which the tests close their pools.
aroundEach((runTest) => dropDatabasesAfter(runTest))
afterAll(() => dropDatabasesOfFile())

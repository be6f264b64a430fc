import { expect, test } from 'vitest'
import { type JavaProgram, versionProblem } from '../src/java-programs.ts'

test.each<[JavaProgram, string]>([
  ['java', 'openjdk 25.0.3 2026-04-21 LTS'],
  ['java', 'java 26 2026-03-17'],
  ['mvn', 'Apache Maven 3.10.3 (4234abdc)\nJava version: 25.0.3'],
  ['mvn', '\u001B[1mApache Maven 4.0.0\u001B[m'],
])('%s is new enough if it prints %j', (program, output) => {
  expect(versionProblem(program, output)).toBeUndefined()
})

test.each<[JavaProgram, string, RegExp]>([
  ['java', 'openjdk 17.0.16 2025-07-15', /need Java 25 .* has version 17\.0\.16\. .*openjdk=25/],
  [
    'mvn',
    'Apache Maven 3.9.16\nJava version: 25.0.3',
    /need Maven 3\.10 .* has version 3\.9\.16\. .*maven\.apache\.org/,
  ],
  ['mvn', '', /no such mvn is on the PATH/],
])('%s gets the advice for a newer release if it prints %j', (program, output, advice) => {
  expect(versionProblem(program, output)).toMatch(advice)
})

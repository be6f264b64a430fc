import { available, startProgram } from '@inorder/harness'
import { describe, expect, test } from 'vitest'

describe.skipIf(!available('redis', { own: true }))('a release', () => {
  test('can be installed, run, type-checked and upgraded by a user', { timeout: 1_500_000 }, async () => {
    const end = await startProgram('test/install/rehearsal.ts', []).end
    expect(end, end.stderr).toMatchObject({ how: 0 })
    expect(end.stdout).toMatch(/new install command.*inorder --version prints/)
    expect(end.stdout).toMatch(/upgrade to (\S+).*inorder --version prints \1/)
    expect(end.stdout).toMatch(/run an ES module.*6 events of 2 keys, in order/)
    expect(end.stdout).toMatch(/run a program with require\(\).*6 events of 2 keys, in order/)
    expect(end.stdout).toMatch(/check the types of a TypeScript program.*without skipLibCheck/)
    expect(end.stdout).toMatch(/continue with.*11 events of 3 keys, in order; 2 sent again/)
  })
})

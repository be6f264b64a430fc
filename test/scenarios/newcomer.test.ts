import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type ProgramEnd, startProgram } from '@inorder/harness'
import { afterEach, describe, expect, test } from 'vitest'

const places: string[] = []

afterEach(() => {
  for (const place of places.splice(0)) rmSync(place, { recursive: true, force: true })
})

/** A repository with these READMEs. */
function createRepository(readmes: Readonly<Record<string, string>>): string {
  const place = mkdtempSync(join(tmpdir(), 'inorder-visited-'))
  places.push(place)
  for (const [folder, commands] of Object.entries(readmes)) {
    mkdirSync(join(place, folder), { recursive: true })
    writeFileSync(join(place, folder, 'README.md'), `# Title\n\n\`\`\`sh\n${commands}\n\`\`\`\n`)
  }
  const git = (...args: string[]): Buffer => execFileSync('git', args, { cwd: place })
  git('init', '--quiet')
  git('add', '--all')
  git('-c', 'user.name=Test', '-c', 'user.email=test@example.org', 'commit', '--quiet', '--message=READMEs')
  // A clone has only committed files.
  writeFileSync(join(place, 'only-here'), '')
  return place
}

const visit = (from: string, ...args: string[]): Promise<ProgramEnd> =>
  startProgram('tools/newcomer.ts', ['--from', from, ...args]).end

describe('the newcomer test', { timeout: 60_000 }, () => {
  test('runs the commands of the README and of every example, in a fresh clone and without input', async () => {
    const repository = createRepository({
      '.': 'test ! -e only-here   # a comment\n! read -r line',
      'examples/one': 'test -e examples/one/README.md\necho two',
    })
    const { how, stdout, stderr } = await visit(repository)
    expect(how, stdout + stderr).toBe(0)
    expect(stdout.split('\n').filter((line) => / \d+\.\d s {2}passed$/.test(line))).toHaveLength(4)
    expect(stdout).toMatch(/^\$ test ! -e only-here$/m)
  })

  test('stops at the first failing command, with its output and its place in the README', async () => {
    const repository = createRepository({
      '.': 'true',
      'examples/one': 'echo this went wrong; exit 3\ntouch never',
    })
    const { how, stdout } = await visit(repository)
    expect(how).toBe(1)
    expect(stdout).toMatch(/^this went wrong$/m)
    expect(stdout).toContain(
      'The command of examples/one/README.md ended with exit code 3: echo this went wrong; exit 3',
    )
    expect(stdout).toMatch(/ s {2}FAILED$/m)
    expect(stdout).not.toContain('touch never')
  })

  test('reports a README without commands, a missing example and a missing repository', async () => {
    const repository = createRepository({ '.': '# nothing but a comment', 'examples/one': 'true' })
    expect(await visit(repository)).toMatchObject({
      how: 2,
      stderr: 'README.md has no sh block with a command. Add one.\n',
    })
    const unknown = await visit(repository, '--examples', 'one,two')
    expect(unknown).toMatchObject({ how: 2, stderr: 'No example is named two. Use one.\n' })
    const nowhere = await visit(join(repository, 'nowhere'))
    expect(nowhere).toMatchObject({ how: 2 })
    expect(nowhere.stderr).toContain('cannot be cloned')
  })
})

import { expect } from 'vitest'
import { inorder } from '../../../packages/cli/test/terminal.ts'
import { eventually, poolFor } from '../../chaos/damage/shop-fixture.ts'
import { type PrintedPage, printedPage, shownOutput } from '../printed-page.ts'

export const recipesPage = printedPage('docs/topics/recipes.md')
const stagingPage = printedPage('docs/topics/development-and-staging.md')

type Variables = Readonly<Record<string, string>>

/** Runs the code blocks of one section of the guide from top to bottom. It answers yes to every question. */
export class PrintedRecipe {
  /** The code blocks that have not run yet. */
  readonly blocks: ReturnType<PrintedPage['steps']>
  readonly #variables: () => Variables

  constructor(heading: string, variables: () => Variables) {
    const page = stagingPage.text.includes(`# ${heading}\n`) ? stagingPage : recipesPage
    this.blocks = page.section(heading).steps()
    this.#variables = variables
  }

  /** Runs the next block, whose commands must all succeed and print what the page shows, and returns their output. */
  async next(variables: Variables = {}): Promise<string> {
    const step = this.#take()
    const { code, output } = await runBlock(step.commands, { ...this.#variables(), ...variables })
    expect(code, output).toBe(0)
    expect(output).toMatch(shownOutput(step.output ?? ''))
    return output
  }

  /** Repeats the next block until its output matches. */
  repeatUntil(expected: RegExp): Promise<void> {
    const block = this.#take().commands
    return eventually(async () => expect((await runBlock(block, this.#variables())).output).toMatch(expected))
  }

  #take(): PrintedRecipe['blocks'][number] {
    const block = this.blocks.shift()
    if (block === undefined) throw new Error('The recipe has fewer code blocks than its test runs.')
    return block
  }
}

async function runBlock(block: string, env: Variables): Promise<{ code: number; output: string }> {
  const result = { code: 0, output: '' }
  for (const line of block.replaceAll('\\\n', '').trim().split('\n')) {
    const [program, target = '', ...rest] = wordsOf(line, env)
    // The PostgreSQL of the tests comes without psql.
    if (program === 'psql' && rest[0] === '-c') await poolFor(target).query(rest[1] ?? '')
    else {
      expect([program, target]).toEqual(['npx', '@inorder/cli'])
      const { code, stdout, stderr } = await inorder(rest[0] === 'events' ? rest : [...rest, '--yes'], { env })
      result.code ||= code
      result.output += `$ ${line}\n${stderr}${stdout}`
    }
  }
  return result
}

function wordsOf(line: string, env: Variables): string[] {
  return (line.match(/(?:[^\s"]|"[^"]*")+/g) ?? []).map((word) =>
    word
      .replaceAll('"', '')
      .replaceAll(/\$(\w+)/g, (_, name: string) => env[name] ?? expect.fail(`${name} is not set.`)),
  )
}

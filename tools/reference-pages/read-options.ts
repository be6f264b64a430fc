import { readFileSync } from 'node:fs'
import type { OptionTable } from '@inorder/core/adapter'
import ts from 'typescript'

/** A section of the page. */
export interface Described {
  readonly title: string
  readonly text: string
  readonly file: string
  readonly interface: string
  /** The options that most programs set. They come first. */
  readonly usual?: readonly string[]
  /** Absent if no row has a default. */
  readonly table?: OptionTable
}

/** One option, as declared in its source. */
export interface Option {
  readonly name: string
  readonly type: string
  readonly required: boolean
  /** The whole comment, as one line. */
  readonly meaning: string
  /** The default: from the table if it is one number or word, else from the comment. */
  readonly default: string
  /** The default as a number, if the code has one. */
  readonly defaultNumber: number | undefined
}

/** The options of an interface, in its order. */
export function readOptions(file: string, interfaceName: string, table: OptionTable = {}): Option[] {
  const source = ts.createSourceFile(file, readFileSync(file, 'utf8'), ts.ScriptTarget.Latest, true)
  const found = source.statements.find(
    (statement) => ts.isInterfaceDeclaration(statement) && statement.name.text === interfaceName,
  )
  if (found === undefined || !ts.isInterfaceDeclaration(found)) throw new Error(`${file} has no ${interfaceName}`)
  // The changelog lists deprecated names.
  const members = found.members.filter(ts.isPropertySignature).filter((member) => !ts.getJSDocDeprecatedTag(member))
  return members.map((member) => {
    const name = member.name.getText()
    const meaning = commentOf(member)
    const value = table[name]?.default
    return {
      name,
      type: (member.type?.getText() ?? '').replaceAll(/\s+/g, ' '),
      required: member.questionToken === undefined,
      meaning,
      default: textOf(value) ?? saidDefault(meaning),
      defaultNumber: typeof value === 'number' ? value : undefined,
    }
  })
}

/** The words after "Default", up to a comma that is not inside a number. */
function saidDefault(meaning: string): string {
  return /Default:? ((?:[^.,;]|[.,](?=\w))+)/.exec(meaning)?.[1] ?? ''
}

/** The comment above a member, without its markup. */
function commentOf(member: ts.PropertySignature): string {
  const [doc] = ts.getJSDocCommentsAndTags(member).filter(ts.isJSDoc)
  const text = typeof doc?.comment === 'string' ? doc.comment : ts.getTextOfJSDocComment(doc?.comment)
  return (text ?? '').replaceAll(/\s+/g, ' ').trim()
}

/** For a default that is computed, the comment is clearer. */
function textOf(value: unknown): string | undefined {
  if (typeof value === 'number') return value.toLocaleString('en-US')
  if (typeof value === 'string') return `\`'${value}'\``
  return typeof value === 'boolean' ? `\`${value}\`` : undefined
}

import { readFileSync } from 'node:fs'
import ts from 'typescript'

/** One option, as declared in its source. */
export interface Option {
  readonly name: string
  readonly type: string
  readonly required: boolean
  /** The whole comment, as one line. */
  readonly meaning: string
  /** The default: from the code if it is one number or word, else from the comment. */
  readonly default: string
  /** The default as a number, if the code has one. */
  readonly defaultNumber: number | undefined
}

/** The options of an interface, in its order. */
export function readOptions(file: string, interfaceName: string): Option[] {
  const source = ts.createSourceFile(file, readFileSync(file, 'utf8'), ts.ScriptTarget.Latest, true)
  const found = source.statements.find(
    (statement) => ts.isInterfaceDeclaration(statement) && statement.name.text === interfaceName,
  )
  if (found === undefined || !ts.isInterfaceDeclaration(found)) throw new Error(`${file} has no ${interfaceName}`)
  const numbers = constantsOf(source)
  // Two interfaces of a file may have an option of the same name, so the functions that take this one win.
  const readers = source.statements.filter(
    (statement) =>
      ts.isFunctionDeclaration(statement) &&
      statement.parameters[0]?.type?.getText().split(/\W/).includes(interfaceName) === true,
  )
  const defaults = new Map([source, ...readers].flatMap((node) => [...defaultsOf(node)]))
  // The page about upgrades lists deprecated names.
  const members = found.members.filter(ts.isPropertySignature).filter((member) => !ts.getJSDocDeprecatedTag(member))
  return members.map((member) => {
    const name = member.name.getText()
    const meaning = commentOf(member)
    const inCode = defaults.get(name)
    const value = inCode === undefined ? undefined : numberOf(inCode, numbers)
    return {
      name,
      type: (member.type?.getText() ?? '').replaceAll(/\s+/g, ' '),
      required: member.questionToken === undefined,
      meaning,
      default: value?.toLocaleString('en-US') ?? wordOf(inCode) ?? saidDefault(meaning),
      defaultNumber: value,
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

/** The expressions after `given.name ??`, or after `name =` in a destructuring pattern, by the name of the option. */
function defaultsOf(source: ts.Node): Map<string, ts.Expression> {
  const found = new Map<string, ts.Expression>()
  const visit = (node: ts.Node): void => {
    if (
      ts.isBinaryExpression(node) &&
      node.operatorToken.kind === ts.SyntaxKind.QuestionQuestionToken &&
      ts.isPropertyAccessExpression(node.left) &&
      ['given', 'options'].includes(node.left.expression.getText())
    )
      found.set(node.left.name.text, node.right)
    if (ts.isBindingElement(node) && node.initializer !== undefined) found.set(node.name.getText(), node.initializer)
    ts.forEachChild(node, visit)
  }
  visit(source)
  return found
}

/** The named numbers of a file. */
function constantsOf(source: ts.SourceFile): Map<string, number> {
  const numbers = new Map<string, number>()
  for (const statement of source.statements)
    if (ts.isVariableStatement(statement))
      for (const { name, initializer } of statement.declarationList.declarations) {
        const value = initializer === undefined ? undefined : numberOf(initializer, numbers)
        if (value !== undefined) numbers.set(name.getText(), value)
      }
  return numbers
}

/** Evaluates arithmetic. `atLeast(200, …)` is 200 while the other option is not set. */
function numberOf(node: ts.Expression, numbers: ReadonlyMap<string, number>): number | undefined {
  if (ts.isNumericLiteral(node)) return Number(node.text.replaceAll('_', ''))
  if (ts.isIdentifier(node)) return numbers.get(node.text)
  if (ts.isCallExpression(node) && node.expression.getText() === 'atLeast') {
    const [usual] = node.arguments
    return usual === undefined ? undefined : numberOf(usual, numbers)
  }
  if (!ts.isBinaryExpression(node)) return undefined
  const [left, right] = [numberOf(node.left, numbers), numberOf(node.right, numbers)]
  if (left === undefined || right === undefined) return undefined
  return operations.get(node.operatorToken.kind)?.(left, right)
}

const operations = new Map<ts.SyntaxKind, (left: number, right: number) => number>([
  [ts.SyntaxKind.AsteriskToken, (left, right) => left * right],
  [ts.SyntaxKind.MinusToken, (left, right) => left - right],
  [ts.SyntaxKind.AsteriskAsteriskToken, (left, right) => left ** right],
])

/** A word or a boolean. For longer expressions the comment is clearer. */
function wordOf(node: ts.Expression | undefined): string | undefined {
  if (node === undefined) return undefined
  if (ts.isStringLiteral(node)) return `\`'${node.text}'\``
  return ['true', 'false'].includes(node.getText()) ? `\`${node.getText()}\`` : undefined
}

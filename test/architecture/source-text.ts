import ts from 'typescript'

function parse(content: string): ts.SourceFile {
  return ts.createSourceFile('source.ts', content, ts.ScriptTarget.Latest, true)
}

function forEachNode(node: ts.Node, visit: (node: ts.Node) => void): void {
  visit(node)
  ts.forEachChild(node, (child) => {
    forEachNode(child, visit)
  })
}

/** The text of every string and template, comments left out. A template's expressions count as one blank each. */
export function literalsIn(content: string): string[] {
  const found: string[] = []
  forEachNode(parse(content), (node) => {
    if (ts.isStringLiteralLike(node)) found.push(node.text)
    if (ts.isTemplateExpression(node)) {
      found.push([node.head.text, ...node.templateSpans.map((span) => span.literal.text)].join(' '))
    }
  })
  return found
}

/** The first line of every statement that is not a re-export. */
export function statementsBesideReExports(content: string): string[] {
  return parse(content)
    .statements.filter((statement) => !(ts.isExportDeclaration(statement) && statement.moduleSpecifier !== undefined))
    .map((statement) => statement.getText().split('\n')[0] ?? '')
}

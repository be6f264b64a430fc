import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import ts from 'typescript'

// Lets the compiler assign each released type to today's type, and back. A program that reads a value needs today's type to fit the
// released one. A program that provides a value, such as options or a fake, needs the opposite. Functions and constants are only read.
//
// These additions are allowed:
// - a new export, a new optional member, or a new optional parameter;
// - a new overload or a wider parameter, if released implementations still fit;
// - a new word at the end of a constant list of words, such as `checkIds`;
// - a new word in a union of words, or a new variant in a union of objects, although an exhaustive `switch` then needs another case.
//
// Only declarations whose text has changed are compared. Each is placed among today's declarations, so a break is reported where it is
// made, and not in every type that contains it. Types of other libraries are not loaded, and count as `any`.

/** The declarations of each entry point, by the name of its report in `api/`, such as `core-consumer`. */
export type Reports = ReadonlyMap<string, string>

export function readReports(folder: string): Reports {
  return new Map(
    readdirSync(join(folder, 'api')).map((file) => [
      file.replace('.api.md', ''),
      readFileSync(join(folder, 'api', file), 'utf8').split(/^```(?:ts)?$/m)[1] ?? '',
    ]),
  )
}

/** Names what released programs can no longer do, such as `reading ConsumerOptions.db` or `providing Outbox.transaction`. */
export function typeBreaks(released: Reports, today: Reports): string[] {
  const breaks: string[] = []
  const files = new Map([...today].map(([entry, text]) => [`/${entry}.d.ts`, text]))
  for (const [entry, text] of released) {
    if (text === today.get(entry)) continue
    const current = declarationsOf(today.get(entry) ?? '')
    const added = [...declarationsOf(text)].map(([name, old]) => {
      const now = current.get(name)
      if (isExported(old) && !isExported(now ?? [])) breaks.push(`importing ${name} from ${entry}`)
      if (now === undefined) return textOf(old)
      return textOf(old) === textOf(now) ? '' : comparisonOf(name, old)
    })
    files.set(`/${entry}.d.ts`, [today.get(entry), ...added].join('\n'))
  }
  const program = compile(files)
  const checker = program.getTypeChecker()
  for (const file of files.keys())
    for (const { name, body } of program.getSourceFile(file)?.statements.filter(ts.isModuleDeclaration) ?? [])
      for (const pair of (body as ts.ModuleBlock).statements.filter(ts.isFunctionDeclaration)) {
        if (pair.name?.text === 'AsReleased') continue
        const [old, now] = pair.parameters.map((each) => checker.getTypeAtLocation(each)) as [ts.Type, ts.Type]
        const found = compare(checker, name.text.replace('Compare_', ''), old, now)
        breaks.push(...found.filter((each) => pair.name?.text === 'types' || each.startsWith('reading')))
      }
  return [...new Set(breaks)].sort()
}

const textOf = (nodes: readonly ts.Node[]): string => nodes.map((node) => node.getText()).join('\n')
const isExported = (nodes: readonly ts.Node[]): boolean => /^export /m.test(textOf(nodes))

/** Groups the statements of a report by their name. A function has one statement for each overload. */
function declarationsOf(report: string): Map<string, ts.Statement[]> {
  const byName = new Map<string, ts.Statement[]>()
  for (const statement of ts.createSourceFile('report.d.ts', report, ts.ScriptTarget.Latest, true).statements) {
    const [, name = ''] =
      /^(?:(?:export|import|abstract|class|const|function|interface|type|\S+ as|\{) )+(\w+)/.exec(
        statement.getText(),
      ) ?? []
    byName.set(name, [...(byName.get(name) ?? []), statement])
  }
  return byName
}

/** Declares the released version under another name. The two parameters of `types` and `values` are the pairs to compare. */
function comparisonOf(name: string, statements: readonly ts.Statement[]): string {
  const declarations = statements.filter((each) => !ts.isImportDeclaration(each) && !ts.isExportDeclaration(each))
  const [first] = declarations
  if (first === undefined) return ''
  const lines = declarations.map((each) => withStrictMethods(each).replace(new RegExp(`\\b${name}\\b`), 'AsReleased'))
  const isOnlyType = ts.isInterfaceDeclaration(first) || ts.isTypeAliasDeclaration(first)
  if (!isOnlyType) lines.push(`function values(old: typeof AsReleased, now: typeof ${name}): void`)
  if (isOnlyType || ts.isClassDeclaration(first)) {
    // The compiler cannot relate two conditional types while they are generic, so each type parameter gets a sample.
    const all = [...(first.typeParameters ?? [])]
    for (const {
      name: { text },
      constraint,
    } of all) {
      const bound = constraint?.getText() ?? 'unknown'
      const isFree = constraint === undefined || all.some((other) => other.name.text === bound)
      lines.push(`type ${text} = ${bound}${isFree ? ` & { ${text}: true }` : ''}`)
    }
    const samples = all.map((each) => each.name.text)
    const withDefaults = samples.filter((_, place) => all[place]?.default === undefined)
    const withoutTypedEvents = samples.map((sample) => (sample === 'Schemas' ? 'never' : sample))
    for (const given of new Set([samples, withDefaults, withoutTypedEvents].map(String))) {
      const list = given === '' ? '' : `<${given}>`
      lines.push(`function types(old: AsReleased${list}, now: ${name}${list}): void`)
    }
  }
  return `declare namespace Compare_${name} {\n${lines.join('\n')}\n}`
}

/** Turns methods into properties, because the compiler would accept a narrower parameter in a method. */
function withStrictMethods(statement: ts.Statement): string {
  if (!ts.isInterfaceDeclaration(statement)) return statement.getText()
  const overloads = new Map<string, string>()
  for (const method of statement.members.filter(ts.isMethodSignature)) {
    const name = method.name.getText() + (method.questionToken === undefined ? '' : '?')
    overloads.set(name, (overloads.get(name) ?? '') + method.getText().slice(name.length))
  }
  const head = statement.getSourceFile().text.slice(statement.getStart(), statement.members.pos)
  const others = textOf(statement.members.filter((member) => !ts.isMethodSignature(member)))
  return [head, others, ...[...overloads].map(([name, calls]) => `${name}: { ${calls} }`), '}'].join('\n')
}

function compile(files: ReadonlyMap<string, string>): ts.Program {
  const options = { lib: ['lib.es2020.d.ts', 'lib.esnext.disposable.d.ts'], types: [], strict: true }
  const host = ts.createCompilerHost(options)
  const all = new Map(files).set(
    '/globals.d.ts',
    'interface AbortSignal { aborted: boolean }; interface URL { href: string }',
  )
  host.readFile = (file) => all.get(file) ?? ts.sys.readFile(file)
  host.resolveModuleNameLiterals = (names) =>
    names.map(({ text }) => {
      const resolvedFileName = `/${text.replace('@inorder/', '').replace('/', '-')}.d.ts`
      return { resolvedModule: files.has(resolvedFileName) ? { resolvedFileName, extension: '.d.ts' } : undefined }
    })
  return ts.createProgram([...all.keys()], options, host)
}

function compare(checker: ts.TypeChecker, name: string, old: ts.Type, now: ts.Type): string[] {
  const fits = (from: ts.Type, to: ts.Type): boolean => checker.isTypeAssignableTo(from, to)
  const variantsOf = (type: ts.Type): ts.Type[] => (type.isUnion() ? type.types : [type])
  const isObject = ({ flags }: ts.Type): boolean => (flags & (ts.TypeFlags.Object | ts.TypeFlags.Intersection)) !== 0
  const isRequired = ({ flags }: ts.Symbol): boolean => (flags & ts.SymbolFlags.Optional) === 0

  function isReadable(from: ts.Type, to: ts.Type): boolean {
    const known = variantsOf(from)
    const isAddition = (variant: ts.Type): boolean =>
      variant.isStringLiteral()
        ? known.some((each) => each.isStringLiteral())
        : isObject(variant) && known.filter(isObject).length > 1 && !known.some((each) => fits(each, variant))
    // A type that no longer takes the released type arguments becomes `any`, which would fit everything.
    if (to.flags & ts.TypeFlags.Any) return (from.flags & ts.TypeFlags.Any) !== 0
    // The compiler does not miss an optional member or parameter when it assigns a value, but a program that uses it does.
    const keepsMembers = (each: ts.Type): boolean =>
      !isObject(each) ||
      variantsOf(to).some(
        (variant) =>
          mostParameters(variant) >= mostParameters(each) &&
          each.getProperties().every((member) => memberOf(variant, member) !== undefined),
      )
    return known.every(keepsMembers) && variantsOf(to).every((variant) => fits(variant, from) || isAddition(variant))
  }
  const bothWays = (path: string, from: ts.Type, to: ts.Type): string[] => [
    ...(isReadable(from, to) ? [] : [`reading ${path}`]),
    ...(fits(from, to) ? [] : [`providing ${path}`]),
  ]

  const wordsOf = (type: ts.Type): readonly ts.Type[] => {
    const items = checker.isTupleType(type) ? checker.getTypeArguments(type as ts.TypeReference) : []
    return items.every((item) => item.isStringLiteral()) ? items : []
  }
  if (wordsOf(old).length > 0)
    return wordsOf(old).every((word, at) => word === wordsOf(now)[at]) ? [] : [`reading ${name}`]
  if (!isObject(old) || !isObject(now)) return bothWays(name, old, now)
  const ofMembers = [
    ...old.getProperties().flatMap((member) => {
      const [path, kept] = [`${name}.${member.name}`, memberOf(now, member)]
      return kept === undefined
        ? [`reading ${path}`]
        : bothWays(path, checker.getTypeOfSymbol(member), checker.getTypeOfSymbol(kept))
    }),
    ...now.getProperties().flatMap((member) => {
      const before = memberOf(old, member)
      return isRequired(member) && (before === undefined || !isRequired(before))
        ? [`providing ${name}.${member.name}`]
        : []
    }),
  ]
  const hasSignatures =
    [old.getCallSignatures(), old.getConstructSignatures(), checker.getIndexInfosOfType(old)].flat().length > 0
  return hasSignatures ? [...ofMembers, ...bothWays(name, old, now)] : ofMembers
}

function mostParameters(type: ts.Type): number {
  return Math.max(
    0,
    ...[...type.getCallSignatures(), ...type.getConstructSignatures()].map((each) => each.parameters.length),
  )
}

function memberOf(type: ts.Type, { escapedName }: ts.Symbol): ts.Symbol | undefined {
  return type.getProperties().find((each) => each.escapedName === escapedName)
}

import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import ts from 'typescript'
import { valueOfDefault } from '../../tools/reference-pages/read-options.ts'
import type { Surface } from './surface.ts'

const currentRow = /^\| `(\w+)` \| (.+?) \|/gm
/** Older pages have the default in the third column of a table, or in parentheses in a list. */
const olderRow = /^[|-] `(\w+)` (?:\| .+? \| |\()(`[^`|]+`|[\d,.]+(?: \w+)?|true|false|Infinity)(?: \||\):)/gm

/** The exports of `api/` and the defaults of the page of options. Other checks keep both equal to the sources. */
export function declaredSurface(folder: string): Surface {
  return Object.fromEntries([...exportsOf(folder), ...defaultsOf(folder)])
}

/** Reads only the defaults that are values, because a description such as "all topics" may be reworded. */
function defaultsOf(folder: string): [string, string][] {
  const page = readFileSync(join(folder, 'docs/reference/options.md'), 'utf8')
  const row = page.includes('| Name | Default |') ? currentRow : olderRow
  return page.split('\n## ').flatMap((section) =>
    [...section.matchAll(row)].flatMap(([, name = '', stated = '']): [string, string][] => {
      const value = /^(true|false|Infinity)$/.test(stated) ? stated : valueOfDefault(stated)
      return value === undefined ? [] : [[`default of ${name} in ${section.slice(0, section.indexOf('\n'))}`, value]]
    }),
  )
}

function exportsOf(folder: string): [string, string][] {
  const reports = new Map(
    readdirSync(join(folder, 'api')).map((file) => [
      file.replace('.api.md', '.d.ts'),
      readFileSync(join(folder, 'api', file), 'utf8').split(/^```(?:ts)?$/m)[1] ?? '',
    ]),
  )
  const options = { lib: ['lib.es5.d.ts'], types: [], strict: true, noResolve: true }
  const host = ts.createCompilerHost(options)
  host.readFile = (file) => reports.get(file) ?? ts.sys.readFile(file)
  const program = ts.createProgram([...reports.keys()], options, host)
  const checker = program.getTypeChecker()
  return program.getRootFileNames().flatMap((file) => {
    const module = checker.getSymbolAtLocation(program.getSourceFile(file) as ts.Node) as ts.Symbol
    return checker
      .getExportsOfModule(module)
      .flatMap((symbol) => partsOf(checker, symbol, `export ${symbol.name} of ${file.replace('.d.ts', '')}`))
  })
}

/** An export, its members, the words that they can be, and the numbers of arguments that they take. */
function partsOf(checker: ts.TypeChecker, symbol: ts.Symbol, name: string): [string, string][] {
  const type = checker.getDeclaredTypeOfSymbol(symbol)
  const variants = (of: ts.Type): ts.Type[] => (of.isUnion() ? of.types : [of])
  const simple = ts.TypeFlags.StringLike | ts.TypeFlags.NumberLike | ts.TypeFlags.BooleanLike
  const kinds = (of: ts.Type, path: string): string[] =>
    variants(of).flatMap((each) => (each.flags & simple ? `${path} as ${checker.typeToString(each)}` : []))
  const members = variants(type)
    .flatMap((variant) => (variant.flags & simple ? [] : variant.getProperties()))
    // The name of a symbol has a number that differs between programs.
    .filter((member) => !member.name.startsWith('__@'))
  const names = members.flatMap((member) => [
    `${name}.${member.name}`,
    ...kinds(checker.getTypeOfSymbol(member), `${name}.${member.name}`),
    ...callsOf(checker.getTypeOfSymbol(member), `${name}.${member.name}`),
  ])
  const parts = [name, ...kinds(type, name), ...callsOf(checker.getTypeOfSymbol(symbol), name), ...names].map(
    (part): [string, string] => [part, 'present'],
  )
  if (!symbol.name.endsWith('Options')) return parts
  const required = members.filter(({ flags }) => !(flags & ts.SymbolFlags.Optional)).map((member) => member.name)
  return [...parts, [`required members of ${name}`, required.sort().join(', ')]]
}

function callsOf(type: ts.Type, name: string): string[] {
  return [...type.getCallSignatures(), ...type.getConstructSignatures()].flatMap((signature) => {
    const parameters = (signature.declaration as ts.SignatureDeclaration | undefined)?.parameters ?? []
    const least = parameters.filter((each) => (each.questionToken ?? each.dotDotDotToken) === undefined).length
    return Array.from({ length: parameters.length - least + 1 }, (_, more) => `${name} with ${least + more} arguments`)
  })
}

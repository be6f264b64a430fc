import { parseArgs } from 'node:util'
import { exampleFolder, exampleNames } from './example/example-folder.ts'
import { runExample } from './example/run-example.ts'

// `npm run example -- kafka`: starts the servers that an example needs, runs it and ends them.
// Exit codes: that of the example, 1 if a server or variable is missing, 2 for invalid options.

const usage = `npm run example -- NAME [--packed] [-- OPTIONS OF THE EXAMPLE]

  NAME      one of: ${exampleNames().join(', ')}
  --packed  packs the packages as they would be published, installs them in a copy of the example and runs it there

A server whose address is in the environment, as in the file .env.example, is not started.`

function readOptions(): { name: string; packed: boolean; args: string[] } {
  const given = process.argv.slice(2)
  const dashes = given.indexOf('--')
  const own = dashes === -1 ? given : given.slice(0, dashes)
  try {
    const { values, positionals } = parseArgs({
      args: own,
      allowPositionals: true,
      options: { packed: { type: 'boolean', default: false }, help: { type: 'boolean', short: 'h', default: false } },
    })
    if (values.help) {
      console.log(usage)
      process.exit(0)
    }
    const [name = '', ...others] = positionals
    if (others.length > 0 || !exampleNames().includes(name))
      throw new Error(`No example is named '${positionals.join(' ')}'.`)
    return { name, packed: values.packed, args: dashes === -1 ? [] : given.slice(dashes + 1) }
  } catch (error) {
    console.error(`${error instanceof Error ? error.message : String(error)}\n\n${usage}`)
    process.exit(2)
  }
}

const { name, packed, args } = readOptions()
try {
  process.exitCode = await runExample(exampleFolder(name), { packed, args })
} catch (error) {
  console.error(error instanceof Error ? error.message : error)
  process.exitCode = 1
}

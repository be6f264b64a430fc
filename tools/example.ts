import { parseArgs } from 'node:util'
import { exampleFolder, exampleNames } from './example/example-folder.ts'
import { type ExampleRun, runExample } from './example/run-example.ts'

// `npm run example -- kafka`: starts the servers that an example needs, runs it and ends them.
// Exit codes: that of the example, 1 if a server or variable is missing, 2 for invalid options.

const usage = `npm run example -- NAME [--packed] [--use-env] [-- OPTIONS OF THE EXAMPLE]

Starts private servers, runs the example on them, and removes them again.

  NAME       one of: ${exampleNames().join(', ')}
  --packed   packs the packages as they would be published, installs them in a copy of the example and runs it there
  --use-env  uses each server whose address your shell has, in the variables of the example's .env.example. The example
             creates tables there, and publishes every pending event of the outbox, so name only servers for experiments.`

function readOptions(): ExampleRun & { name: string } {
  const given = process.argv.slice(2)
  const dashes = given.indexOf('--')
  const own = dashes === -1 ? given : given.slice(0, dashes)
  try {
    const { values, positionals } = parseArgs({
      args: own,
      allowPositionals: true,
      options: {
        packed: { type: 'boolean', default: false },
        'use-env': { type: 'boolean', default: false },
        help: { type: 'boolean', short: 'h', default: false },
      },
    })
    if (values.help) {
      console.log(usage)
      process.exit(0)
    }
    const [name = '', ...others] = positionals
    if (others.length > 0 || !exampleNames().includes(name))
      throw new Error(name === '' ? 'Name an example.' : `No example is named '${positionals.join(' ')}'.`)
    return {
      name,
      packed: values.packed,
      useEnv: values['use-env'],
      args: dashes === -1 ? [] : given.slice(dashes + 1),
    }
  } catch (error) {
    console.error(`${error instanceof Error ? error.message : String(error)}\n\n${usage}`)
    process.exit(2)
  }
}

/** Returns the messages of an error and of its causes, each on its own line. */
function explain(error: Error): string {
  // Maven prints its errors to the standard output, which the message of a failed `execFile` leaves out.
  const output = 'stdout' in error && typeof error.stdout === 'string' ? error.stdout : ''
  const cause = error.cause instanceof Error ? explain(error.cause) : ''
  return [error.message.trimEnd(), output.trimEnd(), cause].filter((text) => text !== '').join('\n')
}

const { name, ...run } = readOptions()
try {
  process.exitCode = await runExample(exampleFolder(name), run)
} catch (error) {
  console.error(error instanceof Error ? explain(error) : error)
  process.exitCode = 1
}

// Runs `npm run check` or `npm run generate`. Each is a group of tasks in turbo.json, such as `check:lint` and `check:types`.
// `npm run check` runs the group's default tasks, and `npm run check -- lint types` runs only these two. Further arguments go to
// the task. With `check --json`, progress goes to stderr, and the last line of stdout is one JSON object.
import { spawnSync } from 'node:child_process'
import { readdirSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { root, toolOptions } from './run-tool.mjs'

const [group, ...given] = process.argv.slice(2)
const { tasks } = JSON.parse(readFileSync(join(root, 'turbo.json'), 'utf8'))
const prefix = `//#${group}:`
const defaults = tasks[`${prefix}default`].dependsOn
const json = group === 'check' && given.includes('--json')
const words = given.filter((word) => !json || word !== '--json')
const named = []
while (Object.hasOwn(tasks, prefix + words[0])) named.push(prefix + words.shift())

if (words.length > 0 && (named.length !== 1 || group === 'check')) {
  const asksForHelp = ['--help', '-h'].includes(words[0])
  if (!asksForHelp) console.error(`npm run ${group} has no task named ${words[0]}.\n`)
  console.error(`npm run ${group} [-- TASK]. A task with * runs only when you name it.\n`)
  for (const [id, { description }] of Object.entries(tasks))
    if (id.startsWith(prefix) && description !== undefined)
      console.error(`${defaults.includes(id) ? ' ' : '*'} ${id.slice(prefix.length).padEnd(12)} ${description}`)
  process.exit(asksForHelp ? 0 : 2)
}

// A single generator runs without turbo, so that its own last line and exit code reach the caller.
if (named.length === 1 && group !== 'check') {
  const script = named[0].slice('//#'.length)
  process.exit(
    spawnSync('npm', ['run', '--silent', script, '--', ...words], { ...toolOptions(), stdio: 'inherit' }).status ?? 1,
  )
}

const summaries = join(root, '.turbo', 'runs')
rmSync(summaries, { recursive: true, force: true })
const { status } = spawnSync(
  'turbo',
  ['run', ...(named.length > 0 ? named : defaults), '--only', '--continue=always', '--summarize', '--log-order=stream'],
  { ...toolOptions(), stdio: ['ignore', json ? 2 : 'inherit', 'inherit'] },
)

const steps = {}
const report = json ? console.error : console.log
for (const { taskId, execution } of JSON.parse(readFileSync(join(summaries, readdirSync(summaries)[0]), 'utf8'))
  .tasks) {
  const [name, ok, ms] = [taskId.split(':')[1], execution.exitCode === 0, execution.endTime - execution.startTime]
  steps[name] = { ok, ms }
  report(`${name.padEnd(10)} ${ok ? 'ok    ' : 'FAILED'} ${(ms / 1000).toFixed(1).padStart(6)} s`)
}
if (json) console.log(JSON.stringify({ ok: status === 0, steps }))
process.exitCode = status === 0 ? 0 : 1

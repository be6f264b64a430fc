import { closeOnSignal } from '@inorder/core'
import { expect, test } from 'vitest'
import { startCommand } from './run-program.ts'

const program = (second: string): string => `import { closeOnSignal } from '@inorder/core'
const open = setInterval(() => {}, 1000)
const first = { [Symbol.asyncDispose]: () => new Promise(setImmediate).then(() => console.log('first')) }
const last = Object.assign(() => console.log('called'), { end: () => (console.log('last'), clearInterval(open)) })
closeOnSignal(first, () => ${second}, last)
process.kill(process.pid, 'SIGINT')
process.kill(process.pid, 'SIGTERM')`

test.concurrent.each([
  ['closes each thing once, in order', "console.log('second')", 0, 'first second last', /^$/],
  ['closes the others after a failure', "Promise.reject(new Error('busy'))", 1, 'first last', /argument 2 .*: busy/],
  ['ends a process that stays', 'void setInterval(() => {}, 1000)', 1, 'first last', /something else is still open/],
  ['ends a process that hangs', 'new Promise(() => {})', 1, 'first', /argument 2 is still open/],
])('closeOnSignal %s', { timeout: 90_000 }, async (_, second, code, closed, complaint) => {
  const node = [process.execPath, '--conditions=@inorder/source', '--import', 'tsx', '--input-type=module']
  const { how, stdout, stderr } = await startCommand([...node, '--eval', program(second)], process.env).end
  expect([how, stdout.trim().replaceAll('\n', ' '), stderr]).toEqual([code, closed, expect.stringMatching(complaint)])
})

test('closeOnSignal refuses what it cannot close', () => {
  expect(() => closeOnSignal(Promise.resolve() as never)).toThrow('argument 1. Await it')
})

import { beforeEach, describe, expect, test } from 'vitest'
import { failed, databaseFixture, type DatabaseFixture } from './database.ts'
import { inorder, objects } from './terminal.ts'

let fixture: DatabaseFixture
let url: string

beforeEach(async () => {
  fixture = await databaseFixture()
  url = fixture.url
  return async () => fixture.pool.end()
})

const longAgo = '2020-01-01T00:00:00Z'
const at = (time: string): Record<string, string> => ({ created_at: `'${time}'`, ready_at: `'${time}'` })

describe('tail', () => {
  const seen = async (): Promise<void> => {
    await fixture.insert(1, { ...at('2026-01-01T00:00:00Z'), key: `'a'`, type: `'order.placed'` })
    await fixture.insert(1, {
      ...failed,
      ...at('2026-01-02T00:00:00Z'),
      failed_at: `'2026-01-03T00:00:00Z'`,
      key: `'b'`,
    })
  }

  test('shows a line for each change, and exits with 0 on Ctrl-C', async () => {
    await seen()
    const ended = await inorder(['--url', url, 'tail', '--since', longAgo], { interruptAt: 'no such order' })
    expect(ended).toEqual({
      code: 0,
      stdout: [
        '2026-01-01T00:00:00.000Z  enqueued   #1  orders/a  order.placed\n',
        '2026-01-02T00:00:00.000Z  enqueued   #2  orders/b\n',
        '2026-01-03T00:00:00.000Z  failed     #2  orders/b  attempt 10: Error: no such order 1\n',
      ].join(''),
      stderr: '',
    })
  })

  test('prints one JSON object a line, with ids as text, and only the requested states', async () => {
    await seen()
    const args = ['--url', url, '--json', 'tail', '--since', longAgo, '--state', 'failed', '--topic', 'orders']
    const ended = await inorder(args, { interruptAt: '"failed"' })
    expect(ended.code).toBe(0)
    expect(objects(ended)).toMatchObject([{ what: 'failed', event: { id: '2', key: 'b', status: 'failed' } }])
    expect(objects(ended)).toHaveLength(1)
  })

  test.each<[string[], string]>([
    [['--state', 'lost'], 'Allowed choices are enqueued, ready, published, failed, held'],
    [['--interval', '5'], 'whole number of milliseconds from 100'],
    [['--since', 'yesterday'], 'It must be a time like'],
  ])('%j is refused', async (args, message) => {
    expect(await inorder(['--url', url, 'tail', ...args])).toMatchObject({
      code: 2,
      stdout: '',
      stderr: expect.stringContaining(message) as string,
    })
  })
})

describe('top', () => {
  const some = async (): Promise<void> => {
    await fixture.insert(2, { key: `'k'` })
    await fixture.insert(1, {
      key: `'w'`,
      attempts: '3',
      available_at: `now() + interval '1 hour'`,
      last_error: `'no'`,
    })
    await fixture.insert(1, { key: `'w'` })
  }

  test('--once prints one sample for people', async () => {
    await some()
    const { code, stdout, stderr } = await fixture.cli('top', '--once')
    expect([code, stderr]).toEqual([0, ''])
    expect(stdout).toMatch(
      /^warning {3}Event #3 of the key w is retrying, and blocks its key\.\n.*\n {2}error {3}no\n/m,
    )
    expect(stdout.slice(stdout.indexOf('per second')).split('\n')).toEqual([
      'per second   in 0.4   out 0   failed 0   (last 10 s)',
      expect.stringMatching(/^pending {6}ready 2 {3}retrying 1 {3}blocked 1 {3}oldest \d\.\d s$/),
      'others       scheduled 0   held 0   failed 0   paused 0',
      '',
      'No relay is alive.',
      '',
      'blocked keys',
      '  orders/w   #3 attempt 3   1 waiting   no',
      '',
    ])
  })

  test('prints a line for each sample in a pipe, until Ctrl-C', async () => {
    await some()
    let lines = 0
    const interrupt = new AbortController()
    const { code, stdout } = await inorder(['--url', url, 'top', '--interval', '100'], {
      interrupt,
      onText: () => (lines += 1) === 3 && interrupt.abort(new Error('Ctrl-C')),
    })
    expect(code).toBe(0)
    expect(stdout.trimEnd().split('\n')).toHaveLength(3)
    expect(stdout).toMatch(
      /^20\S+Z {2}in 0\.4\/s {2}out 0\/s {2}failed 0\/s {2}oldest \S+ s {2}ready 2 {2}retrying 1 {2}blocked 1 {2}blocked keys 1 {2}relays 0 {2}(warning|critical): /,
    )
  })

  test('uses the alternate screen of a terminal, and restores the original', async () => {
    const { code, stdout } = await inorder(['--url', url, 'top'], { tty: true, interruptAt: 'No blocked keys.' })
    expect(code).toBe(0)
    expect(stdout.startsWith('\u001b[?1049h\u001b[?25l\u001b[Hinorder')).toBe(true)
    expect(stdout.endsWith('\u001b[?25h\u001b[?1049l')).toBe(true)
  })

  test('--json prints one object for each sample', async () => {
    await some()
    expect(objects(await fixture.cli('top', '--once', '--json'))).toMatchObject([
      { ready: { count: 2, more: false }, lanes: [{ blockedBy: { id: '3' }, behind: 1 }], relays: [] },
    ])
  })

  test('ends when the database is unreachable', async () => {
    expect(await inorder(['--url', 'postgres://127.0.0.1:1/x', 'top'])).toMatchObject({ code: 3, stdout: '' })
  })
})

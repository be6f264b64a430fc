// Runs the instructions of the Dockerfile without Docker: each stage is an empty folder, and Node is that of this machine.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { cp, mkdir, mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join, posix } from 'node:path'
import { parseEnv } from 'node:util'
import { available, freePort, freshDatabase, runCommand, startRedis, until } from '@inorder/harness'
import { redisStreamsReader } from '@inorder/relay-redis-streams'
import pg from 'pg'
import { expect, onTestFinished, test } from 'vitest'
import { root } from '../../tools/run-tool.mjs'
import { readAll } from '../scenarios/brokers/read-all.ts'

interface Stage {
  readonly folder: string
  workdir: string
  readonly env: Record<string, string>
  /** The arguments of the instructions that only describe the image. */
  readonly declared: Record<string, string>
}

const read = (file: string): Promise<string> => readFile(join(root, file), 'utf8')

async function build(place: string): Promise<Stage> {
  const text = (await read('Dockerfile')).replaceAll('\\\n', '')
  const stages = new Map<string, Stage>()
  let stage: Stage = { folder: place, workdir: '/', env: {}, declared: {} }
  for (const [, instruction = '', rest = ''] of text.matchAll(/^([A-Z]+) (.*)$/gm)) {
    const cwd = join(stage.folder, stage.workdir)
    if (instruction === 'FROM') {
      const name = rest.split(' AS ')[1] ?? 'image'
      stage = { folder: join(place, name), workdir: '/', env: {}, declared: {} }
      stages.set(`--from=${name}`, stage)
    } else if (instruction === 'WORKDIR') {
      stage.workdir = posix.resolve(stage.workdir, rest)
      await mkdir(join(stage.folder, stage.workdir), { recursive: true })
    } else if (instruction === 'ARG' || instruction === 'ENV') {
      const inStage = rest.replace('=/', `=${stage.folder}/`).replace('$PATH', process.env.PATH ?? '')
      Object.assign(stage.env, parseEnv(inStage))
    } else if (instruction === 'COPY' && rest === '. .') await copyCheckout(cwd)
    else if (instruction === 'COPY') {
      const [from = '', source = '', target = ''] = rest.split(' ')
      const options = { recursive: true, verbatimSymlinks: true }
      await cp(join(stages.get(from)?.folder ?? 'no such stage', source), join(cwd, target), options)
    } else if (instruction === 'RUN') await runCommand('sh', ['-c', rest], { cwd, env: stage.env })
    else stage.declared[instruction] = rest
  }
  return stage
}

async function copyCheckout(target: string): Promise<void> {
  const files = await runCommand('git', ['ls-files', '--cached', '--others', '--exclude-standard'], { cwd: root })
  for (const file of files.trim().split('\n'))
    if (existsSync(join(root, file))) await cp(join(root, file), join(target, file))
}

const wordsOf = (text = ''): string[] => JSON.parse(text.slice(text.indexOf('['))) as string[]

test.skipIf(!available('redis', { own: true }))(
  'the commands of the Dockerfile and of its page take an event from SQL to the broker',
  { timeout: 900_000 },
  async () => {
    const place = await mkdtemp(join(tmpdir(), 'inorder-image-'))
    onTestFinished(() => rm(place, { recursive: true, force: true }))
    const { folder, workdir, declared, ...image } = await build(place)
    await rm(join(place, 'build'), { recursive: true })
    expect(Number(declared.USER)).toBeGreaterThan(0)

    await using redis = await startRedis()
    const [cwd, url] = [join(folder, workdir), await freshDatabase()]
    const env = {
      ...image.env,
      ...parseEnv(await read('docs/samples/how-to/relay-process/relay.env')),
      DATABASE_URL: url,
      INORDER_BROKER_URL: redis.url,
      INORDER_HTTP_PORT: String(await freePort()),
    }
    const [entry = ''] = wordsOf(declared.ENTRYPOINT)
    const page = await read('docs/topics/run-a-relay.md')
    const commands = [...page.matchAll(/^docker run --rm .*? inorder (.+)$/gm)].map(([, words = '']) =>
      words.split(' '),
    )
    expect(commands).toHaveLength(3)
    for (const words of commands) await runCommand(entry, words, { cwd, env })
    const pool = new pg.Pool({ connectionString: url })
    await pool.query(
      `create table orders as select 7 id, 'placed' status; ${await read('docs/samples/sql/enqueue.sql')}`,
    )
    await pool.end()

    const [checker = '', ...check] = wordsOf(declared.HEALTHCHECK)
    await expect(runCommand(checker, check, { cwd, env })).rejects.toThrow('ECONNREFUSED')
    const relay = spawn(entry, wordsOf(declared.CMD), { cwd, env, stdio: 'ignore' })
    onTestFinished(() => void relay.kill('SIGKILL'))
    await until(() => runCommand(checker, check, { cwd, env }), { timeoutMs: 30_000 })
    await expect.poll(() => readAll(redisStreamsReader({ connection: redis.url, streams: ['orders'] }))).toHaveLength(1)
    relay.kill('SIGTERM')
    expect(await once(relay, 'exit')).toEqual([0, null])

    const dryRun = (broker: string): Promise<string> =>
      runCommand(entry, ['relay', 'run', '--dry-run'], { cwd, env: { ...env, INORDER_BROKER_URL: broker } })
    for (const broker of [
      'kafka://127.0.0.1:1',
      'amqp://127.0.0.1:1',
      'http://127.0.0.1:1/1/orders.fifo',
      'arn:aws:sns:eu-west-1:1:orders.fifo',
    ])
      expect(await dryRun(broker)).toContain(broker)
    // The last stage has another C library than the first, so the client must load without its native code for checksums.
    await rm(join(cwd, 'node_modules/@node-rs'), { recursive: true, force: true })
    expect(await dryRun('kafka://127.0.0.1:1')).toMatch(/^client +@platformatic\/kafka$/m)
    await rm(join(cwd, 'node_modules/@inorder/relay-rabbitmq'), { recursive: true })
    await expect(dryRun('amqp://127.0.0.1:1')).rejects.toThrow(
      'is not installed. Install @inorder/relay-rabbitmq and amqplib',
    )
  },
)

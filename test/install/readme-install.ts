import { readFileSync } from 'node:fs'
import { cp, mkdir, mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { freshDatabase, type Program, runCommand, startCommand, startRedis } from '@inorder/harness'
import { ownFiles } from '../../tools/text-checks.mjs'
import { commitAll } from './commit-all.ts'

const root = fileURLToPath(new URL('../../', import.meta.url))

/** Returns the code block that begins with these words. The first publish moves a block from the README to packages.md. */
export function installBlock(begin: string, repository: string = root): string {
  const found = ['README.md', 'docs/reference/packages.md']
    .flatMap((page) => readFileSync(join(repository, page), 'utf8').split(/^```\w*\n/m))
    .find((part) => part.startsWith(begin))
  if (found === undefined) throw new Error(`No code block of README.md or packages.md begins with "${begin}".`)
  return found
}

/** An empty folder outside the checkout, and a repository whose branch `main` has the working tree. */
export interface EmptyProject extends AsyncDisposable {
  readonly folder: string
  /** The code block of the README or the page about packages that begins with these words, with the address of that repository. */
  block(begin: string): string
  /** Runs commands in the project, without the tools and npm's variables of this checkout. `pnpm` is our version. */
  type(commands: string): Promise<string>
  /** Starts a command in a folder, in its own process group as a terminal does. What still runs ends with the project. */
  start(command: string, cwd: string, variables: NodeJS.ProcessEnv): Program
  /** Runs a program of `user/` with a new database and a new Redis, and resolves with what it found there. */
  publish(program: string): Promise<unknown>
}

export async function openEmptyProject(): Promise<EmptyProject> {
  const place = await mkdtemp(join(tmpdir(), 'inorder-install-'))
  const [origin, folder] = [join(place, 'origin.git'), join(place, 'my shop')]
  await mkdir(folder)
  for (const file of ownFiles(root)) await cp(join(root, file), join(origin, file))
  await commitAll(origin)
  const { packageManager } = JSON.parse(await readFile(join(root, 'package.json'), 'utf8')) as {
    packageManager: string
  }
  const path = (process.env.PATH ?? '').split(delimiter).filter((each) => !each.startsWith(root))
  const env = {
    PATH: path.join(delimiter),
    NODE_PATH: undefined,
    INIT_CWD: undefined,
    npm_config_audit: 'false',
  }
  const running = new Set<Program>()
  return {
    folder,
    block: (begin) => installBlock(begin).replaceAll('REPOSITORY_URL', pathToFileURL(origin).href),
    type: (commands) =>
      runCommand('sh', ['-ec', `pnpm() { npx --yes ${packageManager} "$@"; }\n${commands}`], { cwd: folder, env }),
    start(command, cwd, variables) {
      const program = startCommand(command.split(' '), { ...env, ...variables }, { cwd, detached: true })
      running.add(program)
      void program.end.then(() => running.delete(program))
      return program
    },
    async publish(program) {
      await using redis = await startRedis({ appendOnly: true })
      await cp(new URL(`user/${program}`, import.meta.url), join(folder, program))
      const servers = { DATABASE_URL: await freshDatabase(), REDIS_URL: redis.url }
      return JSON.parse(await runCommand('node', [program], { cwd: folder, env: { ...env, ...servers } })) as unknown
    },
    async [Symbol.asyncDispose]() {
      await Promise.all([...running].map(pressCtrlC))
      await rm(place, { recursive: true, force: true })
    },
  }
}

/** Interrupts a program of `start` with all its child processes, and waits for its end. */
export async function pressCtrlC({ process: { pid }, end }: Program): Promise<void> {
  if (pid !== undefined) process.kill(-pid, 'SIGINT')
  await end
}

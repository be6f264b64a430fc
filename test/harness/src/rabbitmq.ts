import { execFile } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { chownSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { connect } from 'node:net'
import { delimiter, dirname, join } from 'node:path'
import { promisify } from 'node:util'
import { firstAnswer } from './first-answer.ts'
import { freePort } from './free-port.ts'
import { type OwnServer, startServer } from './own-server.ts'
import { programOnPath } from './program-on-path.ts'
import { runtimeProgram } from './runtimes.ts'
import { createServerFolder, isOpenToOthers, type ServerUser, unprivilegedUser } from './server-folder.ts'
import { spawnServer } from './server-process.ts'

const ANSWER_TIMEOUT_MS = 2_000
/** Where Debian keeps the programs that do not change the user. */
const debianFolder = '/usr/lib/rabbitmq/lib'

export interface RabbitMqOptions {
  /** More settings, as in rabbitmq.conf. */
  settings?: Record<string, string>
  plugins?: readonly string[]
  /** Listens for TLS too, with a certificate for localhost that it signed itself. */
  tls?: boolean
}

export interface RabbitMqServer extends OwnServer {
  /** The URL of the default virtual host, as guest. */
  readonly url: string
  /** Its port for TLS, and the certificate to trust. */
  readonly tls: { readonly port: number; readonly ca: string } | undefined
  /** Runs `rabbitmqctl` against it and returns what it prints. */
  ctl(...args: string[]): Promise<string>
}

/**
 * Starts a private RabbitMQ with its own port mapper, so that it never meets foreign nodes. Neither outlives the
 * current process.
 */
export async function startRabbitMq(options: RabbitMqOptions = {}): Promise<RabbitMqServer> {
  const { folderOfPrograms, epmd } = await rabbitMqPrograms()
  // The unprivileged user cannot read programs in root's cache, and RabbitMQ does not refuse to run as root.
  const user = isOpenToOthers(folderOfPrograms) ? unprivilegedUser() : undefined
  const mapper = await startPortMapper(epmd, user)
  const name = `inorder-${randomBytes(4).toString('hex')}@localhost`
  const tlsPort = options.tls === true ? await freePort() : undefined
  const [distribution, cookie] = [await freePort(), randomBytes(12).toString('hex')]
  const envIn = (folder: string, port: number): Record<string, string> => ({
    PATH: [dirname(epmd), process.env.PATH].join(delimiter),
    HOME: folder,
    ERL_EPMD_PORT: String(mapper.port),
    // Erlang starts a port mapper on every address without a listener, and that one never ends.
    ERL_EPMD_ADDRESS: '127.0.0.1',
    // Idle threads of Erlang would otherwise spin, and take the cores from the tests.
    ERL_FLAGS: '+sbwt none +sbwtdcpu none +sbwtdio none',
    RABBITMQ_NODENAME: name,
    RABBITMQ_NODE_PORT: String(port),
    RABBITMQ_NODE_IP_ADDRESS: '127.0.0.1',
    RABBITMQ_DIST_PORT: String(distribution),
    RABBITMQ_MNESIA_BASE: join(folder, 'mnesia'),
    RABBITMQ_LOG_BASE: join(folder, 'log'),
    RABBITMQ_LOGS: '-',
    RABBITMQ_CONF_ENV_FILE: '/dev/null',
    RABBITMQ_CONFIG_FILE: join(folder, 'rabbitmq'),
    RABBITMQ_ENABLED_PLUGINS_FILE: join(folder, 'enabled_plugins'),
    RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: `-setcookie ${cookie}`,
    RABBITMQ_CTL_ERL_ARGS: `-setcookie ${cookie}`,
  })
  const ctl = async (folder: string, port: number, args: readonly string[]): Promise<string> => {
    const environment = { LC_ALL: 'C.UTF-8', ...envIn(folder, port) }
    const command = ['-q', '-n', name, ...args]
    return (await promisify(execFile)(join(folderOfPrograms, 'rabbitmqctl'), command, { env: environment, ...user }))
      .stdout
  }
  try {
    const server = await startServer({
      name: 'rabbitmq',
      user,
      cleanStop: 'SIGTERM',
      quickStop: 'SIGKILL',
      async prepare(folder) {
        const tlsSettings = tlsPort === undefined ? {} : await createCertificate(folder, tlsPort, user)
        writeConfiguration(folder, { ...options, settings: { ...tlsSettings, ...options.settings } }, user)
      },
      command: (folder, port) => ({
        program: join(folderOfPrograms, 'rabbitmq-server'),
        args: [],
        user,
        env: envIn(folder, port),
      }),
      async answers(_, port) {
        await mustGreet(port)
        // RabbitMQ opens its port for TLS only after its plain port.
        if (tlsPort !== undefined) await mustListen(tlsPort)
      },
    })
    const stopServer = server.stop.bind(server)
    const stop = async (): Promise<void> => {
      await stopServer()
      await mapper.stop()
    }
    return Object.defineProperties(server, {
      url: { value: `amqp://guest:guest@127.0.0.1:${server.port}` },
      tls: { value: tlsPort === undefined ? undefined : { port: tlsPort, ca: certificateIn(server.folder) } },
      ctl: { value: (...args: string[]) => ctl(server.folder, server.port, args) },
      stop: { value: stop },
      [Symbol.asyncDispose]: { value: stop },
    }) as RabbitMqServer
  } catch (error) {
    await mapper.stop()
    throw error
  }
}

/** Whether INORDER_RABBITMQ_MAJOR asks for RabbitMQ 4 from conda-forge instead of the installed RabbitMQ. */
export function fetchesRabbitMq(): boolean {
  const major = process.env.INORDER_RABBITMQ_MAJOR ?? ''
  if (major === '' || major === '4') return major === '4'
  throw new Error(`INORDER_RABBITMQ_MAJOR is '${major}'. Set it to 4, or leave it empty to use the installed RabbitMQ.`)
}

/** Finds or fetches RabbitMQ, and the port mapper of the Erlang that it runs on. */
export async function rabbitMqPrograms(): Promise<{ folderOfPrograms: string; epmd: string }> {
  if (fetchesRabbitMq()) {
    const folderOfPrograms = dirname(await runtimeProgram('rabbitmq-4.2'))
    return { folderOfPrograms, epmd: join(folderOfPrograms, '../../erlang/bin/epmd') }
  }
  const [folderOfPrograms, epmd] = [programsFolder(), programOnPath('epmd')]
  if (epmd === undefined) throw new Error('epmd is not on PATH. It comes with Erlang, which RabbitMQ needs.')
  return { folderOfPrograms, epmd }
}

/** The chosen programs, those below Debian's folder, or where a server of another origin has them. */
function programsFolder(): string {
  const chosen = process.env.INORDER_RABBITMQ_PROGRAMS
  if (chosen !== undefined && chosen !== '') return chosen
  const versions = existsSync(debianFolder) ? readdirSync(debianFolder) : []
  const [version] = versions.filter((entry) => existsSync(join(debianFolder, entry, 'sbin', 'rabbitmq-server')))
  if (version !== undefined) return join(debianFolder, version, 'sbin')
  const program = programOnPath('rabbitmq-server')
  if (program === undefined)
    throw new Error('rabbitmq-server is not on PATH. Install it (apt-get install rabbitmq-server) and run again.')
  return join(program, '..')
}

/** Erlang starts one automatically, which never ends. An existing one is used instead. */
async function startPortMapper(
  program: string,
  user: ServerUser | undefined,
): Promise<{ port: number; stop(): Promise<void> }> {
  const port = await freePort()
  const folder = createServerFolder('epmd', user)
  const args = ['-address', '127.0.0.1', '-port', String(port)]
  const mapper = spawnServer({ program, args, user }, join(folder.path, 'epmd.log'), 'SIGKILL')
  mapper.unref()
  return {
    port,
    async stop() {
      await mapper.stop('SIGKILL')
      folder.remove()
    },
  }
}

/** Returns the settings of a server that uses it. */
async function createCertificate(folder: string, port: number, user?: ServerUser): Promise<Record<string, string>> {
  const [certificate, key] = [join(folder, 'certificate.pem'), join(folder, 'key.pem')]
  const names = ['-subj', '/CN=localhost', '-addext', 'subjectAltName=DNS:localhost,IP:127.0.0.1']
  const files = ['-keyout', key, '-out', certificate]
  await promisify(execFile)('openssl', [
    'req',
    '-x509',
    '-newkey',
    'rsa:2048',
    '-nodes',
    '-days',
    '1',
    ...names,
    ...files,
  ])
  if (user !== undefined) for (const file of [certificate, key]) chownSync(file, user.uid, user.gid)
  return {
    'listeners.ssl.default': `127.0.0.1:${port}`,
    'ssl_options.certfile': certificate,
    'ssl_options.keyfile': key,
  }
}

function certificateIn(folder: string): string {
  return readFileSync(join(folder, 'certificate.pem'), 'utf8')
}

function writeConfiguration(folder: string, { settings = {}, plugins = [] }: RabbitMqOptions, user?: ServerUser): void {
  const lines = Object.entries(settings).map(([name, value]) => `${name} = ${value}\n`)
  writeFileSync(join(folder, 'rabbitmq.conf'), lines.join(''))
  writeFileSync(join(folder, 'enabled_plugins'), `[${plugins.join(',')}].\n`)
  for (const made of ['mnesia', 'log']) mkdirSync(join(folder, made))
  if (user === undefined) return
  for (const made of ['mnesia', 'log', 'rabbitmq.conf', 'enabled_plugins'])
    chownSync(join(folder, made), user.uid, user.gid)
}

/** A server that is up answers the greeting of AMQP 0-9-1 with its own properties, the first bytes of a method frame. */
async function mustGreet(port: number): Promise<void> {
  const answer = await firstAnswer(port, Buffer.from('AMQP\0\0\u0009\u0001', 'latin1'), ANSWER_TIMEOUT_MS)
  if (answer[0] !== 1) throw new Error('Not the greeting of AMQP.')
}

async function mustListen(port: number): Promise<void> {
  const socket = connect(port, '127.0.0.1')
  await once(socket, 'connect', { signal: AbortSignal.timeout(ANSWER_TIMEOUT_MS) }).finally(() => socket.destroy())
}

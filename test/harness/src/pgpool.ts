import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { freePort } from './free-port.ts'
import { type OwnServer, startServer } from './own-server.ts'
import { withClient } from './postgres.ts'
import { programOnPath } from './program-on-path.ts'

export interface PgpoolOptions {
  /** The ports of a primary and of its standby, on this machine. */
  readonly primary: number
  readonly standby: number
}

/** Starts a private Pgpool-II, which sends to the standby every read that it may. It never outlives the current process. */
export async function startPgpool({ primary, standby }: PgpoolOptions): Promise<OwnServer> {
  const program = programOnPath('pgpool')
  if (program === undefined)
    throw new Error('pgpool is not on PATH. Install it (apt-get install pgpool2) and run again.')
  const managementPort = await freePort()
  return startServer({
    name: 'pgpool',
    cleanStop: 'SIGINT',
    quickStop: 'SIGQUIT',
    command(folder, port) {
      const settings = {
        backend_clustering_mode: 'streaming_replication',
        load_balance_mode: 'on',
        listen_addresses: '127.0.0.1',
        port,
        pcp_listen_addresses: '127.0.0.1',
        pcp_port: managementPort,
        // Versions differ in the names of their folders, and ignore the names that they do not know.
        ...Object.fromEntries(
          ['socket_dir', 'unix_socket_directories', 'pcp_socket_dir', 'logdir', 'work_dir'].map((name) => [
            name,
            folder,
          ]),
        ),
        pid_file_name: join(folder, 'pid'),
        pool_passwd: '',
        sr_check_user: 'postgres',
        // Each client occupies a process, and each process would otherwise keep sessions of databases that are no longer used.
        num_init_children: 48,
        connection_cache: 'off',
        backend_hostname0: '127.0.0.1',
        backend_port0: primary,
        backend_weight0: 0,
        backend_hostname1: '127.0.0.1',
        backend_port1: standby,
        backend_weight1: 1,
      }
      const [file, users] = [join(folder, 'pgpool.conf'), join(folder, 'pcp.conf')]
      writeFileSync(
        file,
        Object.entries(settings)
          .map(([name, value]) => `${name} = ${typeof value === 'number' ? value : `'${value}'`}\n`)
          .join(''),
      )
      writeFileSync(users, '')
      return { program, args: ['-n', '-f', file, '-F', users] }
    },
    async answers(_, port) {
      await withClient(`postgres://postgres@127.0.0.1:${port}/postgres`, async (client) => {
        const { rows } = await client.query<{ port: number }>('SELECT inet_server_port() AS port')
        if (rows[0]?.port !== standby) throw new Error(`The server on port ${port} does not send reads to the standby.`)
      })
    },
  })
}

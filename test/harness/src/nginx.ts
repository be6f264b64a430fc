import { execFile } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { firstAnswer } from './first-answer.ts'
import { type OwnServer, startServer } from './own-server.ts'
import { programOnPath } from './program-on-path.ts'

export interface NginxOptions {
  /** The inside of its one `server` block, without `listen`. */
  readonly locations: string
  /** `https` has a self-signed certificate. Default `http`. */
  readonly protocol?: 'http' | 'https'
}

/** Starts a private nginx that reads and writes none of the files of the installed one. It never outlives the current process. */
export async function startNginx(options: NginxOptions): Promise<OwnServer> {
  const program = programOnPath('nginx')
  if (program === undefined) throw new Error('nginx is not on PATH. Install it (apt-get install nginx) and run again.')
  return startServer({
    name: 'nginx',
    cleanStop: 'SIGTERM',
    quickStop: 'SIGTERM',
    async prepare(folder) {
      if (options.protocol !== 'https') return
      const request = 'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 1 -subj /CN=localhost'
      await promisify(execFile)('openssl', `${request} -keyout key.pem -out certificate.pem`.split(' '), {
        cwd: folder,
      })
    },
    command(folder, port) {
      writeFileSync(join(folder, 'nginx.conf'), configuration(options, port))
      return { program, args: ['-p', folder, '-c', 'nginx.conf'] }
    },
    async answers(folder, port) {
      // nginx writes this file only after it has taken its port.
      readFileSync(join(folder, 'nginx.pid'))
      await firstAnswer(port, Buffer.from('GET / HTTP/1.1\r\n\r\n'), 5000)
    },
  })
}

function configuration({ locations, protocol }: NginxOptions, port: number): string {
  const buffers = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((kind) => `${kind}_temp_path ${kind};`)
  const tls = ' ssl http2; ssl_certificate certificate.pem; ssl_certificate_key key.pem'
  return `daemon off;
master_process off;
pid nginx.pid;
error_log stderr;
events {}
http {
  access_log off;
  ${buffers.join(' ')}
  server {
    listen 127.0.0.1:${port}${protocol === 'https' ? tls : ''};
    root empty;
    ${locations}
  }
}
`
}

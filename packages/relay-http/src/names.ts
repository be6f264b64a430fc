import { lookup, Resolver } from 'node:dns/promises'
import { readFile } from 'node:fs/promises'
import { createShared } from './shared-results.ts'

/** The IP addresses of a host name, at least one. */
export type Resolve = (hostname: string) => Promise<string[]>

/** Where names come from. */
export interface NameSources {
  readonly dns: Record<'resolve4' | 'resolve6', Resolve>
  /** `getaddrinfo`, of which libuv runs two at a time for the whole process. */
  readonly system: Resolve
  readonly read: (path: string) => Promise<string>
}

export function openNameSources(): NameSources & { readonly dns: Pick<Resolver, 'cancel'> } {
  return {
    // The second try waits twice as long, so both end within the default `timeoutMs`.
    dns: new Resolver({ timeout: 3000, tries: 2 }),
    system: async (hostname) => (await lookup(hostname, { all: true })).map(({ address }) => address),
    read: (path) => readFile(path, 'utf8').catch(() => ''),
  }
}

/** DNS does not know the name, or the machine has no name server. */
const unknownCodes = new Set(['ENOTFOUND', 'ENODATA', 'EBADNAME', 'ECONNREFUSED'])
const keepFileMs = 5000

/**
 * Resolves names in the order of the system, but without a thread, so that a slow name server delays only its own names.
 * Connections to one name share a lookup.
 */
export function createResolve({ dns, system, read }: NameSources): Resolve {
  const files = createShared<string[][]>(() => keepFileMs)
  const lookups = createShared<string[]>()
  const linesOf = (path: string): Promise<string[][]> => files(path, async () => wordsOf(await read(path)))
  let lastAsked: Promise<unknown> = Promise.resolve()

  async function resolve(hostname: string): Promise<string[]> {
    const listed = (await linesOf('/etc/hosts')).filter((words) => words.includes(hostname, 1))
    if (listed.length > 0) return listed.map(([address = '']) => address)
    let fault: NodeJS.ErrnoException | undefined
    for (const name of searchList(hostname, await linesOf('/etc/resolv.conf'))) {
      // As in glibc: after a fault a later domain could name another host, but the name itself still counts.
      if (fault !== undefined && fault.code !== 'ESERVFAIL' && name !== hostname) continue
      const answers = await Promise.allSettled([dns.resolve4(name), dns.resolve6(name)])
      const addresses = answers.flatMap((answer) => (answer.status === 'fulfilled' ? answer.value : []))
      if (addresses.length > 0) return addresses
      const errors = answers.flatMap((answer) => ('reason' in answer ? [answer.reason as NodeJS.ErrnoException] : []))
      fault = errors.find(({ code = '' }) => !unknownCodes.has(code)) ?? fault
      if (fault?.code === 'ETIMEOUT' || fault?.code === 'ECANCELLED') break
    }
    if (fault !== undefined) throw fault
    // The system may know more, such as the names of a VPN. One at a time leaves a thread for the name of the database.
    const asked = lastAsked.then(() => system(hostname))
    lastAsked = asked.catch(() => undefined)
    return asked
  }

  return (hostname) => lookups(hostname, () => resolve(hostname))
}

function wordsOf(text: string): string[][] {
  return text.split('\n').map((line) =>
    line
      .replace(/[#;].*/, '')
      .trim()
      .toLowerCase()
      .split(/\s+/),
  )
}

/** The names to ask for, by `search` and `ndots` of resolv.conf(5). */
function searchList(hostname: string, lines: readonly string[][]): string[] {
  if (hostname.endsWith('.')) return [hostname]
  const [, ...domains] = lines.findLast(([word]) => word === 'search' || word === 'domain') ?? []
  const ndots = lines.flat().findLast((word) => word.startsWith('ndots:')) ?? 'ndots:1'
  const searched = domains.map((domain) => `${hostname}.${domain}`)
  return hostname.split('.').length > Number(ndots.slice(6)) ? [hostname, ...searched] : [...searched, hostname]
}

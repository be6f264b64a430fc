import { describe, expect, it } from 'vitest'
import { admittedLookup, admitting } from '../src/addresses.ts'
import { createResolve, type Resolve } from '../src/names.ts'

/** Nothing here is sent anywhere: the check is a pure function of text. */
const admits = admitting([])

describe('an address', () => {
  it.each([
    '8.8.8.8',
    '100.63.255.255',
    '100.128.0.0',
    '172.15.255.255',
    '172.32.0.0',
    '168.63.129.17',
    '223.255.255.255',
    '2606:4700:4700::1111',
    '2a00:1450:4001::200e',
    '::ffff:8.8.8.8',
    '64:ff9b::8.8.8.8',
  ])('%s is public, and admitted', (address) => {
    expect(admits(address)).toBe(true)
  })

  it.each([
    ['this host', ['0.0.0.0', '0.1.2.3', '::']],
    ['loopback', ['127.0.0.1', '127.255.255.254', '::1']],
    ['private', ['10.0.0.1', '172.16.0.1', '172.31.255.255', '192.168.1.1']],
    ['link-local', ['169.254.1.1', 'fe80::1', 'fe80::1%eth0']],
    ['metadata', ['169.254.169.254', '100.100.100.200', '192.0.0.192', '168.63.129.16', 'fd00:ec2::254']],
    ['carrier-grade NAT', ['100.64.0.0', '100.127.255.255']],
    ['unique local', ['fc00::1', 'fdff:ffff::1']],
    [
      'for documentation and tests',
      ['192.0.2.1', '198.51.100.1', '203.0.113.1', '198.18.0.1', '2001:db8::1', '3fff::1'],
    ],
    ['multicast, reserved or broadcast', ['224.0.0.1', '240.0.0.1', '255.255.255.255', 'ff02::1']],
    [
      'IPv4-mapped',
      ['::ffff:127.0.0.1', '::ffff:7f00:1', '::ffff:a9fe:a9fe', '::ffff:10.0.0.1', '::ffff:168.63.129.16'],
    ],
    ['behind NAT64', ['64:ff9b::127.0.0.1', '64:ff9b::a9fe:a9fe', '64:ff9b::a00:1', '64:ff9b:1::1']],
    ['in another tunnel', ['::127.0.0.1', '2002:7f00:1::', '2001:0:7f00:1::1']],
    ['no address', ['', 'localhost', '2130706433', '0x7f.1', '0177.0.0.1', '127.1', '127.0.0.1 ', '8.8.8.8/8']],
  ])('that is %s is refused', (_, addresses) => {
    expect(addresses.filter(admits)).toEqual([])
  })

  it('is admitted in a given network, in any notation, and no other with it', () => {
    const given = admitting(['10.1.0.0/16', '127.0.0.1', 'fd12::/16'])
    expect(['10.1.2.3', '::ffff:10.1.2.3', '127.0.0.1', 'fd12::1', '8.8.8.8'].filter((one) => !given(one))).toEqual([])
    expect(['10.2.0.1', '127.0.0.2', 'fd13::1', '::1', '169.254.169.254'].filter(given)).toEqual([])
  })

  it.each(['10.0.0.0/33', '10.0.0.0/', '10.0.0/8', 'localhost', '::/129', ''])('cannot be given as %s', (network) => {
    expect(() => admitting([network])).toThrow()
  })
})

describe('a lookup', () => {
  /** Answers in place of DNS, first with the first list. */
  function resolving(...answers: string[][]): Resolve {
    return async () => answers.shift() ?? []
  }

  function ask(resolve: Resolve, all: boolean): Promise<unknown> {
    return new Promise((settle) => {
      admittedLookup(admits, resolve)('shop.example', { all }, (error, address) => settle(error?.message ?? address))
    })
  }

  it('returns only the admitted addresses of a name', async () => {
    const resolve = resolving(['10.0.0.1', '8.8.8.8', '::1'], ['127.0.0.1', '2606:4700::1'])
    expect(await ask(resolve, true)).toEqual([{ address: '8.8.8.8', family: 4 }])
    expect(await ask(resolve, false)).toBe('2606:4700::1')
  })

  it('refuses a name that moves to a private address, and says what to do', async () => {
    const resolve = resolving(['8.8.8.8'], ['169.254.169.254'])
    expect(await ask(resolve, false)).toBe('8.8.8.8')
    expect(await ask(resolve, false)).toBe(
      'shop.example is at 169.254.169.254, which is not a public address. If it is yours, add it to allowAddresses',
    )
  })

  it('passes on the error of DNS', async () => {
    expect(await ask(() => Promise.reject(new Error('no such name')), true)).toBe('no such name')
  })
})

describe('a name', () => {
  const files: Record<string, string> = {
    '/etc/hosts': '127.0.0.1 localhost\n::1\tlocalhost\r\n10.0.0.1 a Pinned.example # shop.example\n',
    '/etc/resolv.conf': '; search old\nsearch prod.svc.local svc.local\noptions timeout:1 ndots:2\n',
  }
  const zone: Record<string, string> = {
    'pinned.example': '192.0.2.1',
    'shop.example': '192.0.2.2',
    'shop.example.': '192.0.2.2',
    'orders.prod.svc.local': '10.0.0.2',
    'web.app': '192.0.2.3',
    'web.app.svc.local': '10.0.0.3',
    'www.shop.example': '192.0.2.4',
    'www.shop.example.svc.local': '10.0.0.4',
    'broken.example': 'ESERVFAIL',
    'late.example.svc.local': 'ETIMEOUT',
    'late.example': '192.0.2.5',
    'pay.example.prod.svc.local': 'EREFUSED',
    'pay.example.svc.local': '10.0.0.6',
    'pay.example': '192.0.2.6',
  }
  const fail = (code: string): Promise<never> => Promise.reject(Object.assign(new Error(code), { code }))

  function open(): { resolve: Resolve; asked: string[] } {
    const asked: string[] = []
    const answer = (name: string, found = 'ENOTFOUND'): Promise<string[]> => {
      asked.push(name)
      if (name.includes('hangs')) return new Promise(() => undefined)
      return found.startsWith('E') ? fail(found) : Promise.resolve([found])
    }
    const resolve = createResolve({
      dns: { resolve4: (name) => answer(name, zone[name]), resolve6: () => fail('ENODATA') },
      system: (name) => answer(name === 'vpn.example' ? name : 'system hangs', '10.0.0.9'),
      read: async (path) => files[path] ?? '',
    })
    return { resolve, asked }
  }

  it.each([
    ['localhost', '127.0.0.1,::1'],
    ['pinned.example', '10.0.0.1'],
    ['shop.example', '192.0.2.2'],
    ['shop.example.', '192.0.2.2'],
    ['orders', '10.0.0.2'],
    ['web.app', '10.0.0.3'],
    ['www.shop.example', '192.0.2.4'],
    ['vpn.example', '10.0.0.9'],
    ['broken.example', 'Error: ESERVFAIL'],
    ['pay.example', '192.0.2.6'],
    ['late.example', 'Error: ETIMEOUT'],
  ])('%s resolves to %s', async (name, expected) => {
    expect(await open().resolve(name).then(String, String)).toBe(expected)
  })

  it('whose server hangs has one lookup, and delays no other name', async () => {
    const { resolve, asked } = open()
    for (const name of ['a.hangs.example', 'a.hangs.example', 'unknown.a.example', 'unknown.b.example'])
      void resolve(name)
    expect(await resolve('www.shop.example')).toEqual(['192.0.2.4'])
    await new Promise(setImmediate)
    expect(asked.filter((name) => name.includes('hangs'))).toEqual(['a.hangs.example', 'system hangs'])
  })
})

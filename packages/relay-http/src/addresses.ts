import { BlockList, isIP, isIPv6, type LookupFunction } from 'node:net'
import type { Resolve } from './names.ts'

/** Whether the publisher may connect to this IP address. Pure. Anything that is not an IP address is refused. */
export type Admits = (address: string) => boolean

/** Not public, by the IANA registry of special-purpose addresses. Everything from multicast on is one range. */
const special = [
  '0.0.0.0/8',
  '10.0.0.0/8',
  '100.64.0.0/10',
  '127.0.0.0/8',
  '169.254.0.0/16',
  '172.16.0.0/12',
  '192.0.0.0/24',
  '192.0.2.0/24',
  '192.88.99.0/24',
  '192.168.0.0/16',
  '198.18.0.0/15',
  '198.51.100.0/24',
  '203.0.113.0/24',
  '224.0.0.0/3',
  // Public, but on Azure it gives every machine the settings and secrets of that machine.
  '168.63.129.16/32',
]

/** An IPv4 address inside an IPv6 one: `BlockList` reads the mapped form, and a gateway of NAT64 forwards the other. */
const mapped = '::ffff:0:0/96'
const nat64 = '64:ff9b::'

const refused = networks([
  ...special,
  ...special.map((network) => {
    const [address = '', bits] = network.split('/')
    return `${nat64}${address}/${96 + Number(bits)}`
  }),
  // Protocol assignments with Teredo, documentation, and 6to4.
  '2001::/23',
  '2001:db8::/32',
  '2002::/16',
  '3fff::/20',
])

/** IANA gives out global IPv6 addresses in one range only. */
const assigned = networks(['2000::/3', mapped, `${nat64}/96`])

/**
 * Admits public addresses, and those in the given networks.
 *
 * @throws Error when one of them is neither an address nor a network such as `10.1.0.0/16`.
 */
export function admitting(allowed: readonly string[]): Admits {
  const exceptions = networks(allowed)
  return (address) => {
    if (isIP(address) === 0) return false
    const family = isIPv6(address) ? 'ipv6' : 'ipv4'
    if (exceptions.check(address, family)) return true
    return (family === 'ipv4' || assigned.check(address, family)) && !refused.check(address, family)
  }
}

function networks(list: readonly string[]): BlockList {
  const made = new BlockList()
  for (const network of list) {
    const [, address = '', bits] = /^([^/]+)(?:\/(\d+))?$/.exec(network) ?? []
    const isSix = isIPv6(address)
    made.addSubnet(address, Number(bits ?? (isSix ? 128 : 32)), isSix ? 'ipv6' : 'ipv4')
  }
  return made
}

/**
 * Resolves a name to its admitted addresses only. The socket connects to one of them, and never asks DNS again, so a
 * name that changes between a check and the connection gains nothing.
 */
export function admittedLookup(admits: Admits, resolve: Resolve): LookupFunction {
  return (hostname, options, callback) => {
    resolve(hostname).then(
      (found) => {
        const admitted = found.filter(admits).map((address) => ({ address, family: isIP(address) }))
        const [first] = admitted
        if (first === undefined) callback(new Error(refusal(hostname, found.join(', '))), [])
        else if (options.all === true) callback(null, admitted)
        else callback(null, first.address, first.family)
      },
      (error: unknown) => callback(error as Error, []),
    )
  }
}

/** Why nothing is sent to a host. */
export function refusal(host: string, address: string): string {
  return `${host} is at ${address}, which is not a public address. If it is yours, add it to allowAddresses`
}

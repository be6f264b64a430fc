/** The settings for TLS and SASL that both clients have: what is refused at creation, and the functions in them. */
import type { LookupFunction } from 'node:net'
import { type ConnectionOptions, createSecureContext } from 'node:tls'
import type { Problem } from '@inorder/core'
import { notify, syncResult } from '@inorder/core/adapter'
import { credentialsError, sortClientOptions, withFallback } from '@inorder/core/internal/kit'
import { functionFailed, isAboutCertificate } from './failure.ts'

type Values = Readonly<Record<string, unknown>>

/** A copy with the getters and methods of a class, which a spread would lose. */
export function copyOf<Given extends object>(given: Given): Given {
  return sortClientOptions('', given, {}, () => 'passed').passed() as Given
}

/** The error of a user's function, with a code: kafkajs keeps only the message and the code of a socket's error. */
function failureOf(path: string, cause: unknown): Error {
  return Object.assign(credentialsError(path, cause), { code: functionFailed })
}

/** Node calls these functions from events of the socket, where an error would end the process. */
export function guardedTls(path: string, given: ConnectionOptions): ConnectionOptions {
  const tls: ConnectionOptions = copyOf(given)
  const { checkServerIdentity, lookup, pskCallback } = tls
  if (typeof checkServerIdentity === 'function')
    tls.checkServerIdentity = (host, certificate) => {
      try {
        const refusal = syncResult('it', checkServerIdentity(host, certificate))
        return !refusal || isAboutCertificate(refusal) ? refusal : failureOf(`${path}.checkServerIdentity`, refusal)
      } catch (error) {
        return failureOf(`${path}.checkServerIdentity`, error)
      }
    }
  if (typeof lookup === 'function')
    tls.lookup = (host, options, done) => {
      const call: (...given: Parameters<LookupFunction>) => unknown = lookup
      // Later, because the client listens for errors only when it has the socket.
      notify(
        () => call(host, options, done),
        (error) => setImmediate(done, failureOf(`${path}.lookup`, error), ''),
      )
    }
  // Without a key, the handshake continues with certificates.
  if (typeof pskCallback === 'function')
    tls.pskCallback = (hint) => withFallback(`${path}.pskCallback`, () => pskCallback(hint), null)()
  return tls
}

/** The own values of an object. A getter is not called at creation: its secret may not be loaded yet. */
export function fixedValues(given: unknown): Values {
  const properties = Object.entries(Object.getOwnPropertyDescriptors(Object(given)))
  return Object.fromEntries(properties.flatMap(([name, { value }]) => (value === undefined ? [] : [[name, value]])))
}

/** @param needs the settings that each mechanism of the client needs. */
export function saslProblems(sasl: object, mechanism: unknown, needs: Record<string, readonly string[]>): Problem[] {
  const isLeftOut = (name: string): boolean => {
    const own = Object.getOwnPropertyDescriptor(sasl, name)
    return own === undefined ? !(name in Object(sasl)) : own.get === undefined && (own.value ?? null) === null
  }
  if (mechanism === undefined && !isLeftOut('mechanism')) return []
  const [name, needed] = Object.entries(needs).find(([each]) => each === mechanism) ?? []
  if (needed === undefined) {
    const got = typeof mechanism === 'string' ? `'${mechanism}'` : typeof mechanism
    return [{ path: 'config.sasl.mechanism', message: `must be one of ${Object.keys(needs).join(', ')}, got ${got}` }]
  }
  return needed.filter(isLeftOut).map((each) => ({ path: `config.sasl.${each}`, message: `is required for ${name}` }))
}

/** The mechanisms that both clients have with a password. */
export const withPassword: Record<string, string[]> = Object.fromEntries(
  ['PLAIN', 'SCRAM-SHA-256', 'SCRAM-SHA-512'].map((name) => [name, ['username', 'password']]),
)

/** No message shows a value, which may be a private key. */
export function tlsProblems(path: string, given: unknown): Problem[] {
  const tls = fixedValues(given)
  if (tls.secureContext !== undefined) return []
  const isNotPem = (value: unknown): boolean => typeof value === 'string' && !value.includes('-----BEGIN')
  // Node skips an authority that it cannot read, and then trusts no broker.
  const paths = ['key', 'cert', ...(tls.rejectUnauthorized === false ? [] : ['ca'])].filter((name) => {
    const values = [tls[name]].flat().filter(Boolean)
    return values.length > 0 && values.every(isNotPem)
  })
  const message = 'must be PEM text. Give the content of the file, not its path'
  if (paths.length > 0) return paths.map((name) => ({ path: `${path}.${name}`, message }))
  try {
    // Only with all values: a getter may have the passphrase of the key.
    if (!('passphrase' in Object(given)) || 'passphrase' in tls) createSecureContext(tls)
    return []
  } catch (error) {
    const { code, reason = code } = error as { code?: string; reason?: string }
    return [
      { path, message: `cannot be used: ${reason ?? 'Node refuses it'}. Check its key, cert, pfx and passphrase` },
    ]
  }
}

/** No message shows an address, which may be a URL with a password. */
export function brokerProblems(
  path: string,
  brokers: readonly unknown[],
  fits: (broker: unknown) => boolean,
): Problem[] {
  const message = "must be one address such as 'kafka:9092', without a scheme"
  return brokers.flatMap((broker, index) => (fits(broker) ? [] : [{ path: `${path}[${index}]`, message }]))
}

export function isAddress(host: unknown, port: unknown): boolean {
  return typeof host === 'string' && !/[,/]/.test(host) && Number(port) > 0 && Number(port) < 65_536
}

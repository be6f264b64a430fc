/**
 * The problem of an address as people type it, or undefined. Common mistakes have their own texts, because `new URL`
 * only reports "Invalid URL", and some passwords turn it into another valid URL.
 *
 * The result does not contain the address, which may include a password.
 */
export function urlProblem(text: string, schemes: readonly string[]): string | undefined {
  if (/^["'\s]|["'\s]$/.test(text))
    return 'begins or ends with a quote or a space. Remove it: docker --env-file keeps quotes as they are'
  if (!schemes.some((scheme) => text.startsWith(`${scheme}:`)))
    return `must begin with ${schemes.map((scheme) => `${scheme}://`).join(' or ')}`
  const afterScheme = text.slice(text.indexOf(':') + 1).replace(/^\/\//, '')
  const end = afterScheme.search(/[/?#]/)
  const [host, rest] = end < 0 ? [afterScheme, ''] : [afterScheme.slice(0, end), afterScheme.slice(end)]
  // Before the first `=` an @ cannot belong to a query value.
  if (!host.includes('@') && /^[^=]*@/.test(rest)) return passwordHint
  // A password with an @ and a / would be read as a host, which an error then shows.
  if (/^[^=]*@[^=]*(:\d|\/)/.test(rest) || !isDecodable(host)) return passwordHint
  if (host.slice(host.lastIndexOf('@') + 1).includes(',')) return `has several hosts. ${addressRules.oneHost}`
  // A missing host is valid when a parameter names a socket, but URL accepts none behind a user.
  if (URL.canParse(text.replace('@/', '@localhost/'))) return undefined
  return /\$[^@]*$/.test(host) ? 'has a $ in its host or port' : `is not a valid address. ${addressRules.password}`
}

/** A % needs two hexadecimal digits, and together the bytes must be UTF-8. */
function isDecodable(text: string): boolean {
  try {
    decodeURIComponent(text)
    return true
  } catch {
    return false
  }
}

export const addressRules = {
  password: 'In a user name or password write # as %23, / as %2F, ? as %3F, % as %25 and @ as %40',
  oneHost: 'Name only one host',
} as const
const passwordHint = `has a special character in its user name or password. ${addressRules.password.replace('In a user name or password write', 'Write')}`

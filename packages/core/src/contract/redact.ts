// This is the only code that removes secrets from texts. It imports nothing, so that the command line can load it for its help.

/** The longest user name and password that are found, in characters. A token of AWS IAM has up to 2,000. */
const longest = '4096'

/** The @ before a host. Errors of this library also have one in advice, and in the names of its packages. */
const beforeHost = String.raw`@(?!\s|inorder/)`

/**
 * This follows the `://` of a web or file address whose host ends before any @. A later @ then belongs to an email address or a package.
 * A colon and then an @ before the first space may still be a password, as in `https://app:1234/abc@host`.
 */
const withoutLogin = String.raw`(?<=(?:https?|file)://)(?![^\s:]{0,${longest}}:\S{0,${longest}}@)(?:\[[\da-f:]{1,45}\]|[\w.-]{0,256})(?::\d{1,5}["'),.:;>]{0,3})?[/?#\s]`

/** A password may have any character, so it ends at the last @ before the end of the line or the next address. */
const inUrl = new RegExp(
  String.raw`://(?!${withoutLogin})(?:[^\s:/]{0,256}:(?:(?!://).){0,${longest}}|\S{0,${longest}})${beforeHost}`,
  'gi',
)

/** Only before a port or a path, because a key may be `user:jane@example.com`. */
const withoutScheme = /(?<![\w.-])[\w.-]{0,64}:(?!\/\/)[^\s*]{1,256}@(?=[\w.-]+(?::\d|\/))/g

/** As libpq, a query and ADO.NET write it: in quotes, up to a semicolon before the next setting, or up to a space. */
const inSettings =
  /((?:password|pwd) {0,8}=>? {0,8})(?:'(?:\\.|[^'\\])*'|"[^"]*"|[^;=\n]{1,256}(?=;[\w ]+=)|\S{1,4096}?(?=['".,:)]{0,4}(?:\s|$)))/gi

/** V8 quotes the text around the fault, which is a part of a payload. */
const quotedByJsonParse = /(?:Unexpected token '.{1,2}', (?:\.{3})?)?".{0,64}"(?:\.{3})? is not valid JSON/gs

/** PostgreSQL quotes a value that it cannot convert. The refusal of a handler's COMMIT arrives in that form too, and stays. */
const quotedByPostgres =
  /((?:invalid input (?:syntax|value) for [^:\n]{1,128}|out of range|malformed \w+ literal): |value (?="[^"]*" is out of range))"(?!A handler cannot run [A-Z]+: ).*"/gs

/** The detail of a violated constraint has the values of the key, or the whole row. */
const rowByPostgres =
  /([Kk]ey \([^\n]{1,256}?\)=|Failing row contains )\(.{0,8192}?\)(?= already | is | conflicts |\.(?:\W|$)|$)/gs

/**
 * Removes the passwords of addresses and connection strings from a text, and what `JSON.parse` and PostgreSQL quote of their input. Keys,
 * topics and names stay. Cut a text only afterwards, because half of an address is not recognised.
 */
export function redact(text: string): string {
  return text
    .replace(inUrl, '://***@')
    .replace(withoutScheme, '***@')
    .replace(inSettings, '$1***')
    .replace(quotedByJsonParse, '"***" is not valid JSON')
    .replace(quotedByPostgres, '$1"***"')
    .replace(rowByPostgres, '$1(***)')
}

/** A name with one of these words in it, then `=`, `:`, `=>` or the end of a tag, and a value: quoted, or up to the next separator. */
const secretField =
  /([\w-]{0,40}(?:password|passwd|secret|token|api[-_]?key|access[-_]?key|account[-_]?key|signature|authorization)[\w-]{0,40})((?:\\?["'])?\s{0,8}(?:=>|[:=])\s{0,8}|>(?=[\w+/]))(?:"[^"]*"?|\\".*?(?:\\"|$)|'[^']*'?|(?:bearer|basic)\s+\S+|[^\s"',;&]+)/gi

/** A value in a query ends at a space, or at a quote that is not a part of it. */
const inQuery = String.raw`((?:="[^"\n]*"|='[^'\n]*'|["'](?=\w)|[^\s"'<>])+)`

/**
 * The query of a web address, whose names for secrets no list could cover. The query can also begin at an &, if `redact` has taken its
 * start for a password. Some clients escape the slashes, or quote only the host and the path.
 */
const webQuery = new RegExp(
  String.raw`((?:http|ws)s?:\\?/\\?/[^\s?&"]{1,${longest}}[?&]|(?<=^|[\s"'(])[\w.:-]{0,256}/(?!/)[^\s?"]{0,${longest}}\?(?=[\w-]{1,64}=))${inQuery}`,
  'gi',
)

/** A query that was not encoded continues behind a space or a quote. */
const restOfQuery = new RegExp(String.raw`(&(?<=[?&]\*{3}.{1,512})[\w-]{1,64}=)${inQuery}`, 'g')

/** Punctuation after an address belongs to the sentence. */
const endOfClause = /[.,:;)\]]{0,4}$/

/**
 * The same for a text of a broker, a driver or a user. It also removes the values of fields, parameters and headers with
 * names of secrets, and the query of a web address. It rather removes too much: an error without a harmless word still explains the fault.
 */
export function redactForeign(text: string): string {
  return redact(text)
    .replace(/\b(bearer|basic)\s+[\w.~+/=-]+/gi, '$1 ***')
    .replace(secretField, '$1$2***')
    .replace(webQuery, hideQuery)
    .replace(restOfQuery, hideQuery)
}

function hideQuery(_: string, before: string, query: string): string {
  return `${before}***${endOfClause.exec(query)?.[0] ?? ''}`
}

// Parses and formats six-letter class codes and the URLs that contain them.

import { isLocalhost } from '../app/sharing/share-urls.js'

const CODE_ALPHABET = 'BCDFGHJKMNPQRSTVWXZ'

/**
 * Normalizes a typed class code, ignoring case, spaces, hyphens and periods. Returns '' if the text is not a valid
 * code.
 * @param {string} text
 */
export function parseClassCode(text) {
  const code = text.toUpperCase().replace(/[\s\-.]/g, '')
  return code.length === 6 && [...code].every(letter => CODE_ALPHABET.includes(letter)) ? code : ''
}

/**
 * Formats a class code as two groups of three letters, such as "KQM RWF".
 * @param {string} code
 */
export const formatClassCode = code => `${code.slice(0, 3)} ${code.slice(3)}`

const NATO_ALPHABET =
  'Bravo Charlie Delta Foxtrot Golf Hotel Juliett Kilo Mike November Papa Quebec Romeo Sierra Tango Victor Whiskey X-ray Zulu'.split(
    ' ',
  )

/**
 * Spells a class code in the NATO phonetic alphabet, so that the teacher can read it aloud.
 * @param {string} code
 */
export const spellPhonetically = code =>
  [...code].map(letter => NATO_ALPHABET.find(word => word.startsWith(letter))).join(' ')

/** Matches the unspecified addresses, link-local addresses and the names that containers use for their host. */
const UNREACHABLE_HOST =
  /^(0\.0\.0\.0|\[::\]|\[::ffff:7f.*|169\.254(\.\d+){2}|\[fe[89ab].:.*|.*\.(docker|containers)\.internal|localhost\.localdomain)$/
/** Matches private addresses (RFC 1918, 6598 and 4193), local domains and names without a domain. */
const PRIVATE_HOST =
  /^((10\.\d+|192\.168|172\.(1[6-9]|2\d|3[01])|100\.(6[4-9]|[7-9]\d|1[01]\d|12[0-7]))(\.\d+){2}|\[f[cd]..:.*|.*\.(local|lan|internal|home\.arpa)|[^.:]+)$/

/**
 * Returns from where a host can be reached: only from this machine, from its network, or from the internet.
 * @param {string} hostname  as in `location.hostname`
 * @returns {'machine'|'network'|'internet'}
 */
export function getAddressScope(hostname) {
  const host = hostname.replace(/\.$/, '')
  if (isLocalhost(host) || UNREACHABLE_HOST.test(host)) return 'machine'
  return PRIVATE_HOST.test(host) ? 'network' : 'internet'
}

/**
 * Parses the URL fragment of a class page. The `to` field selects the creation form ('new'), the code form ('code'),
 * the join form ('join'), the class itself ('class') or the projector view.
 * @param {string} hash
 * @returns {{to: 'new'|'code'|'join'|'class'|'projector', code: string, key: string}}
 */
export function parseClassRoute(hash) {
  const [address, query = ''] = hash.split('?')
  const [, prefix, name = '', key = ''] = address.split('/')
  if (prefix === 'class' && name === 'new') return { to: 'new', code: '', key: '' }
  const code = parseClassCode(name)
  if (!code) return { to: 'code', code: '', key: '' }
  if (prefix === 'c') return { to: 'join', code, key }
  return { to: query === 'projector' ? 'projector' : 'class', code, key }
}

/**
 * Finds a teacher link or a personal link in pasted text, and returns its URL fragment, or '' if there is none. The
 * link's host is ignored, because the server's address may have changed since the link was saved.
 * @param {string} text
 */
export function parsePastedLink(text) {
  const [, name = '', key = ''] = /\/class\/([a-z]+)\/([a-z2-7]{26,})/i.exec(text) ?? []
  const code = parseClassCode(name)
  return code && `#/class/${code}/${key.toUpperCase()}`
}

// Formats the names of nodes, clients and requests, and lists and counts of things.

import { CLIENT } from '../journal/types.js'

/**
 * Returns the display name of a node or a client, or "none" for ID 0.
 * @param {number} id
 * @returns {string}
 */
export function nodeName(id) {
  if (id > CLIENT) return `C-${id - CLIENT + 1}`
  if (id === CLIENT) return 'client'
  return id > 0 ? `N-${id}` : 'none'
}

/**
 * @param {number} serial a request ID, with the client's index in the top 8 bits
 * @returns {string} the request's name: "3" for the first client, or "C-2/3" for another client
 */
export function requestName(serial) {
  const client = serial >>> 24
  const number = `${serial & 0xffffff}`
  return client ? `${nodeName(CLIENT + client)}/${number}` : number
}

/**
 * @param {number[]} ids
 * @returns {string} a list such as "N-1", "N-1 and N-2" or "N-1, N-2 and N-3"
 */
export const nodeNames = ids => formatList(ids.map(nodeName))

/**
 * @param {string[]} items
 * @returns {string} the items as an English list, such as "a, b and c"
 */
export const formatList = items =>
  items.length < 2 ? items.join('') : `${items.slice(0, -1).join(', ')} and ${items[items.length - 1]}`

/**
 * @param {number} set a set of nodes, as a bitset in which bit i represents node i
 * @returns {number[]}
 */
export const nodeIdsInSet = set => Array.from({ length: 15 }, (_, i) => i + 1).filter(id => set & (1 << id))

/**
 * Returns the form of a word that agrees with a count.
 * @param {number} count
 * @param {string} word
 * @param {string} [plural]
 */
export const pluralWord = (count, word, plural = `${word}s`) => (count === 1 ? word : plural)

/**
 * @param {number} count
 * @param {string} word
 * @param {string} [plural]
 * @returns {string} the count and the noun, such as "1 write" or "2 writes"
 */
export const pluralize = (count, word, plural) => `${count} ${pluralWord(count, word, plural)}`

/**
 * @param {number} term
 * @returns {string} a term as the logs write it, such as "t2"
 */
export const termName = term => `t${term}`

/**
 * @param {number} from
 * @param {number} [to]
 * @returns {string} a log index or a range of them, such as "#3" or "#1–3"
 */
export const indexName = (from, to = from) => (from === to ? `#${from}` : `#${from}–${to}`)

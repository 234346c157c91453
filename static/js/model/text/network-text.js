/**
 * Describes the state of the network in text: its partitions, any individually cut links, and whether messages on
 * cut links are held or dropped.
 *
 * @typedef {[from: number, to: number]} Link
 */
import { linkStatus } from '../journal/state.js'
import { formatList, nodeName, nodeNames } from './names.js'
import { CUT, HOLDING } from '../journal/types.js'

/** @import { State } from '../journal/types.js' */

/**
 * @param {State} state
 * @param {number} kind  the link state to look for, CUT or HOLDING
 * @returns {Link[]} all directed links in that state
 */
function linksInState(state, kind) {
  const ids = state.nodes.slice(1).map(node => node.id)
  return ids.flatMap(from =>
    ids.filter(to => linkStatus(state, from, to) === kind).map(to => /** @type {Link} */ ([from, to])),
  )
}

/**
 * Groups the nodes that are connected in at least one direction, directly or through other nodes.
 * @param {State} state
 * @returns {number[][]} the partition's groups of node IDs; every link between two groups is cut in both directions
 */
export function partitionGroups(state) {
  const ids = state.nodes.slice(1).map(node => node.id)
  /** @type {(a: number, b: number) => boolean} */
  const areLinked = (a, b) => !linkStatus(state, a, b) || !linkStatus(state, b, a)

  /** @type {number[][]} */
  const groups = []
  for (const id of ids) {
    if (groups.some(group => group.includes(id))) continue

    // The loop also visits the nodes that it adds.
    const group = [id]
    for (const member of group) {
      const neighbors = ids.filter(other => !group.includes(other) && areLinked(member, other))
      group.push(...neighbors)
    }
    groups.push(group.sort((a, b) => a - b))
  }
  return groups
}

/**
 * @param {Link[]} links
 * @returns {string} a list such as "between N-1 and N-2, from N-1 to N-3", which names each pair of nodes once
 */
function formatLinks(links) {
  /**
   * @param {number} from
   * @param {number} to
   */
  const hasReverse = (from, to) => links.some(([a, b]) => a === to && b === from)
  return links
    .filter(([a, b]) => a < b || !hasReverse(a, b))
    .map(([a, b]) => (hasReverse(a, b) ? `between ${nodeNames([a, b])}` : `from ${nodeName(a)} to ${nodeName(b)}`))
    .join(', ')
}

/**
 * Returns a full description of the partitions and cut links, for display and for screen readers.
 * @param {State} state
 * @returns {string} text such as "partitioned into {N-1} and {N-2, N-3}; messages on cut links are held", or '' if
 *   every link is open
 */
export function describeNetwork(state) {
  const lost = linksInState(state, CUT)
  const held = linksInState(state, HOLDING)
  if (lost.length + held.length === 0) return ''

  const parts = []
  const groups = partitionGroups(state)
  if (groups.length > 1) {
    const groupNames = groups.map(group => `{${group.map(nodeName).join(', ')}}`)
    parts.push(`partitioned into ${formatList(groupNames)}`)
  }

  // The partition implies the cuts between groups, so only those within a group are named.
  const within = [...lost, ...held].filter(([a, b]) => groups.some(group => group.includes(a) && group.includes(b)))
  if (within.length > 0) parts.push(`cut ${formatLinks(within)}`)

  if (lost.length === 0 || held.length === 0) {
    parts.push(`messages on cut links are ${held.length > 0 ? 'held' : 'dropped'}`)
  } else {
    parts.push(`messages are held ${formatLinks(held)} and dropped on the other cut links`)
  }
  return parts.join('; ')
}

/**
 * @param {State} state
 * @returns {{from: number, to: number, text: string}[]} the links that have their own settings, each with a
 *   description such as "N-1 → N-3: latency 100 ms"
 */
export const listLinkOverrides = state =>
  state.nodes.flatMap(({ id: from, linkOverrides }) =>
    linkOverrides.map(([to, settings]) => ({ from, to, text: `${nodeName(from)} → ${nodeName(to)}: ${settings}` })),
  )

/**
 * Names links in few words, by grouping the senders that have the same receivers.
 * @param {{from: number, to: number}[]} links
 * @returns {string} text such as "N-1, N-2 ⇄ N-4; N-3 → N-5"
 */
export function formatLinkGroups(links) {
  /** @param {number[]} ids */
  const name = ids =>
    [...new Set(ids)]
      .sort((a, b) => a - b)
      .map(nodeName)
      .join(', ')
  /** @param {number} sender */
  const nameReceivers = sender => name(links.filter(({ from }) => from === sender).map(({ to }) => to))

  const senders = links.map(({ from }) => from)
  const receiverLists = [...new Set(senders.map(nameReceivers))]
  const groups = receiverLists.map(to => ({ from: name(senders.filter(id => nameReceivers(id) === to)), to }))

  // Two groups that mirror each other are written once, in the place of the first.
  const texts = groups.flatMap(({ from, to }, i) => {
    const reverse = groups.findIndex(other => other.from === to && other.to === from)
    if (reverse < 0) return `${from} → ${to}`
    return reverse > i ? `${from} ⇄ ${to}` : []
  })
  return texts.join('; ')
}

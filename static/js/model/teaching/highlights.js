// Finds the nodes and messages that a section's `highlight` key marks, from which each view chooses its subject.

/** @import { Message } from '../schema/schema.js' */

/**
 * @typedef {{node?: number, index?: number, from?: number, to?: number}} Highlight  A node, an entry of a node's
 *   log, or pending messages.
 */

/**
 * Returns the IDs of the nodes that are marked as a whole.
 * @param {Highlight[]} highlights
 */
export const listHighlightedNodes = highlights => highlights.flatMap(({ node, index }) => (node && !index ? node : []))

/**
 * Reports whether a message is marked.
 * @param {Message} message
 * @param {Highlight[]} highlights
 */
export const isHighlighted = (message, highlights) =>
  highlights.some(
    ({ node, from = message.from, to = message.to }) => !node && from === message.from && to === message.to,
  )

/**
 * Returns the items that belong to a section's highlighted nodes, or all items if none does. Highlighting only entries
 * selects no nodes, because an entry stands for all of its copies.
 * @template T
 * @param {T[]} items
 * @param {Highlight[]} highlights
 * @param {(item: T) => number} nodeOf
 */
export function focusOnNodes(items, highlights, nodeOf) {
  if (highlights.every(({ index }) => index)) return items
  const named = highlights.flatMap(({ node, from, to }) => [node, from, to])
  const focused = items.filter(item => named.includes(nodeOf(item)))
  return focused.length > 0 ? focused : items
}

/**
 * Returns the items whose messages a section is about. These are the marked messages, or else those for a node that the
 * section names, or else those from one. The result follows the order of the highlights, and may be empty.
 * @template {{message: Message}} T
 * @param {T[]} items
 * @param {Highlight[]} highlights
 * @returns {T[]}
 */
export function focusOnMessages(items, highlights) {
  /** @type {((message: T['message'], highlight: Highlight) => boolean)[]} */
  const criteria = [
    (message, highlight) => isHighlighted(message, [highlight]),
    ({ to }, { node, index }) => to === node && !index,
    (message, { node, to }) => message.to === (node ?? to),
    ({ from }, { node }) => from === node,
  ]
  const matches = criteria.map(meets => highlights.flatMap(any => items.filter(({ message }) => meets(message, any))))
  return [...new Set(matches.find(found => found.length > 0))]
}

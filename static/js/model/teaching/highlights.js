// Finds the nodes and messages that a section's `highlight` key marks.

/** @typedef {{node?: number, index?: number, from?: number, to?: number}} Highlight  A node, an entry of a node's log, or pending messages. */

/** Returns the IDs of the nodes that are marked as a whole. @param {Highlight[]} highlights */
export const listHighlightedNodes = highlights => highlights.flatMap(({ node, index }) => (node && !index ? node : []))

/** Reports whether a message is marked. @param {import('../schema/schema.js').Message} m @param {Highlight[]} highlights */
export const isHighlighted = ({ f, o }, highlights) =>
  highlights.some(({ node, from = f, to = o }) => !node && from === f && to === o)

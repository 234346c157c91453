/**
 * Tells which parts of a node's state another Raft implementation has reported. It mirrors raft/foreign.go.
 *
 * @typedef {Pick<import('./types.js').NodeState, 'unknown'|'inferred'>} ReportedParts
 * @typedef {keyof typeof STATE_PARTS} StatePart
 */

/** The bit of each part in a node's `unknown` and `inferred` fields. */
const STATE_PARTS = { role: 1, term: 2, vote: 4, leader: 8, commit: 16, log: 32, progress: 64, configuration: 128 }

/** The placeholder for an unknown value where there is no room for a word. */
export const UNKNOWN_SYMBOL = '?'

/** Reports whether there is no value for a part of a node's state. @param {ReportedParts} node @param {StatePart} part */
export const isUnknown = (node, part) => (node.unknown & STATE_PARTS[part]) !== 0

/** Reports whether a part of a node's state is only a guess. @param {ReportedParts} node @param {StatePart} part */
export const isInferred = (node, part) => (node.inferred & STATE_PARTS[part]) !== 0

/**
 * @param {ReportedParts} node
 * @param {StatePart} part
 * @param {string|number} value
 * @returns {string|number} the value, marked if it is a guess, or "unknown"
 */
export const qualifyValue = (node, part, value) =>
  isUnknown(node, part) ? 'unknown' : isInferred(node, part) ? `${value} (inferred)` : value

/** @param {ReportedParts & {term: number}} node @returns {string} the node's term, or "?" */
export const formatTerm = node => (isUnknown(node, 'term') ? UNKNOWN_SYMBOL : String(node.term))

/** Reports whether a leader's state shows how far its log is replicated and committed. @param {ReportedParts} node */
export const knowsReplication = node => !(node.unknown & (STATE_PARTS.log | STATE_PARTS.commit | STATE_PARTS.progress))

/**
 * Determines which parts of a node's state another Raft implementation has reported. It mirrors raft/foreign.go.
 *
 * @typedef {Pick<NodeState, 'unknown'|'inferred'>} ReportedParts
 * @typedef {keyof typeof STATE_PARTS} StatePart
 */
import { changedValue } from './state.js'

/** @import { Journal } from './journal.js' */
/** @import { Event, NodeState } from './types.js' */

/** The bit of each part in a node's `unknown` and `inferred` fields. */
export const STATE_PARTS = {
  role: 1,
  term: 2,
  vote: 4,
  leader: 8,
  commit: 16,
  log: 32,
  progress: 64,
  configuration: 128,
}

/** The placeholder for an unknown value where there is no room for a word. */
export const UNKNOWN_SYMBOL = '?'

/**
 * Reports whether there is no value for a part of a node's state.
 * @param {ReportedParts} node
 * @param {StatePart} part
 */
export const isUnknown = (node, part) => (node.unknown & STATE_PARTS[part]) !== 0

/**
 * Reports whether a part of a node's state is only a guess.
 * @param {ReportedParts} node
 * @param {StatePart} part
 */
export const isInferred = (node, part) => (node.inferred & STATE_PARTS[part]) !== 0

/**
 * @param {ReportedParts} node
 * @param {StatePart} part
 * @param {string|number} value
 * @returns {string|number} the value, or "unknown"
 */
export const qualifyValue = (node, part, value) => (isUnknown(node, part) ? 'unknown' : value)

/**
 * Formats a value for the trace table, whose legend explains the marks.
 * @param {ReportedParts} node
 * @param {StatePart} part
 * @param {string|number} value
 * @returns {string} the value, with a leading "~" if it is a guess, or "?"
 */
export const markValue = (node, part, value) =>
  isUnknown(node, part) ? UNKNOWN_SYMBOL : `${isInferred(node, part) ? '~' : ''}${value}`

/**
 * @param {ReportedParts & {term: number}} node
 * @returns {string} the node's term, or "?"
 */
export const formatTerm = node => (isUnknown(node, 'term') ? UNKNOWN_SYMBOL : `${node.term}`)

/**
 * The names of the parts in a sentence.
 * @type {Record<StatePart, string>}
 */
const PART_NAMES = {
  role: 'non-leader roles',
  term: 'terms',
  vote: 'votes',
  leader: 'known leaders',
  commit: 'commit indexes',
  log: 'logs',
  progress: 'follower progress',
  configuration: 'configurations',
}

/**
 * The parts that are inferred in the first `length` events of each journal, and those of them that
 * belong to running nodes.
 * @type {WeakMap<Journal, {length: number, inferred: number, whileUp: number}>}
 */
const scans = new WeakMap()

/**
 * Warns about the parts of another implementation's state that Raftplay infers.
 * @param {Journal} journal
 * @returns {string} a sentence that names each part that is a guess anywhere in the run, or '' if there is none
 */
export function describeInferredParts(journal) {
  if (!isForeignRun(journal)) return ''

  // The scan is cached, so each call reads only the new events.
  const scan = scans.get(journal) ?? { length: 0, inferred: 0, whileUp: 0 }
  scans.set(journal, scan)
  while (scan.length < journal.length) {
    scan.length++
    const event = journal.event(scan.length)
    const inferred = changedValue(event, 'inferred') ?? 0
    scan.inferred |= inferred
    const stopsNode = changedValue(event, 'up') === 0
    if (!stopsNode) scan.whileUp |= inferred
  }

  const parts = /** @type {StatePart[]} */ (Object.keys(STATE_PARTS)).filter(part => scan.inferred & STATE_PARTS[part])
  if (parts.length === 0) return ''
  const names = parts.map(part => PART_NAMES[part] + (scan.whileUp & STATE_PARTS[part] ? '' : ' of stopped nodes'))
  return `Inferred, and possibly wrong: ${names.join(', ')}.`
}

/**
 * Reports whether a leader has itself reported how far its log is replicated and committed.
 * @param {ReportedParts} node
 */
export const knowsReplication = node =>
  !((node.unknown | node.inferred) & (STATE_PARTS.log | STATE_PARTS.commit | STATE_PARTS.progress))

/**
 * Reports whether the nodes of a run are not Raftplay's own.
 * @param {Journal} journal
 */
export const isForeignRun = journal => journal.length > 0 && Boolean(changedValue(journal.event(1), 'foreign'))

/**
 * @param {Event} event
 * @param {Journal} journal
 * @returns {ReportedParts} the unknown and inferred parts of the event's node after the event. Looking up the state is
 *   slow, so it is skipped for Raftplay's own nodes, which report everything.
 */
export const findReportedParts = (event, journal) =>
  (isForeignRun(journal) && journal.at(event.seq).nodes[event.node ?? 0]) || { unknown: 0, inferred: 0 }

/**
 * Reports whether a running node hides its log or commit index after an event, so that some
 * invariants cannot be checked.
 * @param {Journal} journal
 * @param {number} seq
 */
export const hidesState = (journal, seq) =>
  isForeignRun(journal) &&
  journal.at(seq).nodes.some(node => node.up && (node.unknown | node.inferred) & (STATE_PARTS.log | STATE_PARTS.commit))

/**
 * Returns the last index that a snapshot of the node can cover.
 * @param {NodeState} node
 */
export const lastCompactableIndex = node =>
  isUnknown(node, 'log') || isInferred(node, 'log') ? node.lastApplied : Math.min(node.lastApplied, node.log.lastIndex)

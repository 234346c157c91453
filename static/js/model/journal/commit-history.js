/**
 * Records which log entries are committed. An entry counts as committed once a leader's commitIndex has reached it in
 * that leader's log. A different entry at the same index in another log does not count as committed.
 *
 * @typedef {(log: Log, index: number) => boolean} CommitTest  Reports whether the entry at `index`
 *   of `log` is committed.
 * @typedef {'known' | 'unaware' | 'uncommitted'} CommitStatus  Whether an entry is committed and its node knows it, is
 *   committed without the node knowing, or is not committed.
 */
import { isSameEntry } from './entries.js'
import { STATE_PARTS, isUnknown } from './reported-state.js'
import { changedValue } from './state.js'
import { LEADER } from './types.js'

/** @import { Log } from './log.js' */
/** @import { Entry, Event, NodeState, State } from './types.js' */

/** The parts of a node's state that show what a leader has committed. */
const COMMIT_EVIDENCE = STATE_PARTS.role | STATE_PARTS.commit | STATE_PARTS.log

/**
 * Returns the last index that a node regards as committed. A crashed node has forgotten it. If an implementation does
 * not report its commitIndex, the last applied index stands in for it, because a node applies only committed entries.
 * @param {NodeState} node
 */
export function knownCommitIndex(node) {
  if (!node.up) return 0
  return isUnknown(node, 'commit') ? node.lastApplied : node.commitIndex
}

/**
 * Returns whether a node's entry at `index` is committed, and if so, whether the node knows that.
 * @param {NodeState} node
 * @param {number} index
 * @param {CommitTest} isCommitted
 * @returns {CommitStatus}
 */
export function getCommitStatus(node, index, isCommitted) {
  if (!isCommitted(node.log, index)) return 'uncommitted'
  return index <= knownCommitIndex(node) ? 'known' : 'unaware'
}

/**
 * Narrows a test to the entries that one of the nodes still knows to be committed. It reveals nothing that the nodes'
 * own commit indexes do not show.
 * @param {CommitTest} isCommitted
 * @param {NodeState[]} nodes
 * @returns {CommitTest}
 */
export const limitToKnownCommits = (isCommitted, nodes) => (log, index) =>
  isCommitted(log, index) &&
  nodes.some(
    node => index <= knownCommitIndex(node) && (!node.log.at(index) || node.log.term(index) === log.term(index)),
  )

export class CommitHistory {
  /**
   * The entries that were committed at each index, with the event that committed them. An index has more than one only
   * in an unsafe run.
   * @type {Map<number, {entry: Entry, seq: number}[]>}
   */
  #entries = new Map()
  /**
   * The committed snapshots whose last entry is not in `#entries`, because it was compacted before it was recorded.
   * @type {{index: number, term: number, seq: number}[]}
   */
  #snapshots = []
  /**
   * For each node, the index through which its current log is already recorded.
   * @type {number[]}
   */
  #recordedThrough = []
  /**
   * For each leader, its term and log after its latest event.
   * @type {({term: number, log: Log} | undefined)[]}
   */
  #leaders = []

  /**
   * Records the entries that an event committed.
   * @param {Event} event
   * @param {State} state  The state after the event.
   */
  track(event, state) {
    const node = event.node && state.nodes[event.node]
    if (!node) return
    const { id, log } = node

    // A leader can commit an entry, and then compact its log or step down, in a single event.
    const earlier = this.#leaders[id]
    const followsAnother = node.role !== LEADER && node.leader && node.leader !== id
    const hasLed = earlier?.term === node.term && !followsAnother
    this.#noteLeader(node)

    // The event's entries may replace recorded ones, so only the part of the log before them stays recorded.
    const lastKept = log.lastIndex - (event.entries?.length ?? 0)
    const recorded = Math.min(this.#recordedThrough[id] ?? 0, lastKept)
    this.#recordedThrough[id] = recorded

    // Normally only a leader's commitIndex is trusted. A commitIndex that an edit sets is trusted too. So is every
    // node's commitIndex if the implementation does not report enough state to show what its leaders commit.
    const isEdited = event.kind === 'edit' && changedValue(event, 'commitIndex') !== undefined
    const lacksEvidence = node.foreign && state.nodes.some(other => (other.unknown | other.inferred) & COMMIT_EVIDENCE)
    const isLeading = node.role === LEADER || hasLed
    if (!isLeading && !isEdited && !lacksEvidence) return

    const through = Math.min(isEdited ? node.commitIndex : knownCommitIndex(node), log.lastIndex)
    if (through <= recorded) return
    this.#recordEntries(log, hasLed ? earlier.log : log, recorded, through, event.seq)
    this.#recordedThrough[id] = through
  }

  /**
   * Records that event `seq` committed the entries after index `recorded`, through index `through`.
   * @param {Log} log
   * @param {Log} compacted  An earlier version of `log`, which has the entries that the event compacted.
   * @param {number} recorded
   * @param {number} through
   * @param {number} seq
   */
  #recordEntries(log, compacted, recorded, through, seq) {
    const firstAvailable = Math.min(compacted.firstIndex, log.firstIndex)
    for (let index = Math.max(recorded + 1, firstAvailable); index <= through; index++) {
      this.#record(index, log.at(index) ?? compacted.at(index), seq)
    }

    // A snapshot stands in for the entries that were compacted before they could be recorded.
    const { snapshotIndex: index, snapshotTerm: term } = log
    if (index <= recorded) return
    const hasLastEntry = this.#entries.get(index)?.some(({ entry }) => entry.term === term)
    if (!hasLastEntry) this.#snapshots.push({ index, term, seq })
  }

  /** @param {NodeState} node */
  #noteLeader({ id, up, role, term, log }) {
    this.#leaders[id] = up && role === LEADER ? { term, log: log.clone() } : undefined
  }

  /**
   * @param {number} index
   * @param {Entry | undefined} entry
   * @param {number} seq
   */
  #record(index, entry, seq) {
    const known = this.#entries.get(index) ?? []
    if (entry && !known.some(other => isSameEntry(other.entry, entry))) {
      this.#entries.set(index, [...known, { entry, seq }])
    }
  }

  /**
   * @param {number} seq
   * @returns {CommitTest} a test for the entries that were committed by event `seq`
   */
  at(seq) {
    return (log, index) =>
      this.#entries.get(index)?.some(known => known.seq <= seq && isSameEntry(known.entry, log.at(index))) ||
      // A log that has a snapshot's last entry also has the entries before it (Log Matching, §5.3).
      this.#snapshots.some(known => known.seq <= seq && known.index >= index && log.term(known.index) === known.term)
  }

  /**
   * @param {State} state
   * @returns {CommitHistory} a copy of the history up to that state, for a branch that forks there
   */
  prefix(state) {
    const copy = new CommitHistory()
    const isEarlier = (/** @type {{seq: number}} */ { seq }) => seq <= state.seq
    for (const [index, known] of this.#entries) copy.#entries.set(index, known.filter(isEarlier))
    copy.#snapshots = this.#snapshots.filter(isEarlier)
    for (const node of state.nodes) copy.#noteLeader(node)
    return copy
  }
}

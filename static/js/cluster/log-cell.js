/**
 * Builds the display data for a log cell, which is the box that represents one log entry. All views that draw
 * logs share this module.
 *
 * @typedef {'new' | 'committed' | 'gone' | ''} EntryChange  How the most recent event changed the entry.
 *
 * @typedef {object} LogCell
 * @property {number} index
 * @property {number} term  The entry's term, or 0 if terms are hidden.
 * @property {string} fullText  The entry's full text.
 * @property {string[]} labels  Alternative labels for the entry, from longest to shortest.
 * @property {CommitStatus} status
 * @property {string} statusText  The status in words.
 * @property {boolean} unflushed  Whether the entry has not been flushed to disk yet.
 *
 * @typedef {object} CommitView  What a view may say about committed entries.
 * @property {CommitTest} isCommitted
 * @property {boolean} isPartial  Whether an entry that fails the test may be committed nevertheless.
 */

import { getCommitStatus, knownCommitIndex, limitToKnownCommits } from '../model/journal/commit-history.js'
import { hidesState, isUnknown } from '../model/journal/reported-state.js'
import { UNFLUSHED_SYMBOL } from '../diagram/symbols.js'
import { entryLabels, formatEntry } from '../model/journal/entries.js'
import { isUnflushed } from '../model/quorum/majorities.js'
import { isHidden } from '../model/teaching/hidden.js'

/** @import { CommitStatus, CommitTest } from '../model/journal/commit-history.js' */
/** @import { Journal } from '../model/journal/journal.js' */
/** @import { Log } from '../model/journal/log.js' */
/** @import { NodeState } from '../model/journal/types.js' */

/**
 * Returns what a view may say about committed entries after event `seq`.
 * @param {Journal} journal
 * @param {number} seq
 * @param {boolean} [conceals]  Whether to leave out the commits that no node knows of, which could answer a question.
 * @returns {CommitView}
 */
export function buildCommitView(journal, seq, conceals = false) {
  const isCommitted = journal.commitsAt(seq)
  if (conceals) return { isCommitted: limitToKnownCommits(isCommitted, journal.at(seq).nodes), isPartial: true }
  return { isCommitted, isPartial: hidesState(journal, seq) }
}

/**
 * Puts an entry's status into words. If `isPartial` is set, an entry that seems uncommitted may be committed.
 * @param {NodeState} node
 * @param {number} index
 * @param {CommitStatus} status
 * @param {boolean} isPartial
 */
function describeStatus(node, index, status, isPartial) {
  if (isHidden('commits')) return status === 'known' ? 'applied' : 'not applied'
  if (status === 'known') return 'committed'
  if (status === 'unaware') {
    return node.up && isUnknown(node, 'commit') ? 'committed, not applied' : 'committed, node unaware'
  }
  if (isPartial) return 'not known to be committed'
  return index <= knownCommitIndex(node) ? 'not committed, although the node treats it as committed' : 'not committed'
}

/**
 * Builds the display data of one entry in a node's log.
 * @param {NodeState} node
 * @param {number} index  The index of an entry. The function throws an error if the log does not contain it.
 * @param {CommitView} commits
 * @returns {LogCell}
 */
export function buildLogCell(node, index, { isCommitted, isPartial }) {
  const { log } = node
  const entry = log.at(index)
  if (!entry) throw new Error(`the log has no entry at index ${index}`)

  const unflushed = isUnflushed(node, index)
  const labels = entryLabels(entry)
  // While commits are hidden, the same fills show whether the node has applied the entry.
  const appliedStatus = node.up && index <= node.lastApplied ? 'known' : 'uncommitted'
  const status = isHidden('commits') ? appliedStatus : getCommitStatus(node, index, isCommitted)

  return {
    index,
    term: isHidden('terms') ? 0 : entry.term,
    fullText: formatEntry(entry),
    labels: unflushed ? [...labels.map(label => `${UNFLUSHED_SYMBOL} ${label}`), UNFLUSHED_SYMBOL] : labels,
    status,
    statusText: describeStatus(node, index, status, isPartial),
    unflushed,
  }
}

/**
 * Describes a log entry for screen readers.
 * @param {LogCell} cell
 * @returns {string} text such as "entry 4, term 1, set y 7, not committed"
 */
export const describeLogCell = ({ index, term, fullText, statusText, unflushed }) =>
  `entry ${index}, ${term ? `term ${term}, ` : ''}${fullText}, ${statusText}${unflushed ? ', not on disk' : ''}`

/**
 * Formats the index and term of a log's snapshot, such as "snapshot 5/t2". Scenario files use the same notation.
 * @param {Log} log
 * @returns {string[]} alternative labels, from longest to shortest
 */
export const snapshotLabels = ({ snapshotIndex, snapshotTerm }) => {
  const position = isHidden('terms') ? `${snapshotIndex}` : `${snapshotIndex}/t${snapshotTerm}`
  return [`snapshot ${position}`, position]
}

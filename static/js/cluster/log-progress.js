/**
 * Determines the leader's view of its followers' logs, which the log grid marks below each row.
 *
 * @typedef {{node: number, match: number, next: number}} Progress  The leader's matchIndex and nextIndex for a node.
 */
import { isInferred, isUnknown } from '../model/journal/reported-state.js'
import { LEADER } from '../model/journal/types.js'
import { findFirstDifference } from './log-columns.js'

/** @import { Journal } from '../model/journal/journal.js' */
/** @import { NodeState, State } from '../model/journal/types.js' */

/**
 * @param {State} state
 * @returns {{leader: NodeState, followers: NodeState[]} | null} the running leader with the highest term and the nodes
 *   that it replicates to, or null if there is no leader or it does not report its progress
 */
function findReplication({ nodes }) {
  const [leader] = nodes.filter(node => node.up && node.role === LEADER).sort((a, b) => b.term - a.term)
  if (!leader || isUnknown(leader, 'log')) return null
  if (isUnknown(leader, 'progress') || isInferred(leader, 'progress')) return null

  const peers = leader.voters | leader.oldVoters | leader.learners | leader.joining
  const isPeer = (/** @type {NodeState} */ node) => node !== leader && peers & (1 << node.id)
  return { leader, followers: nodes.filter(node => isPeer(node) && leader.nextIndex[node.id] > 0) }
}

/**
 * Reports whether a running follower needs more than ordinary replication, because it has a conflicting entry, lacks
 * an entry from an earlier term, or is more than one committed entry behind.
 * @param {State} state
 */
function isRepairing(state) {
  const replication = findReplication(state)
  if (!replication) return false
  const { log, term, commitIndex, nextIndex } = replication.leader
  return replication.followers.some(follower => {
    if (!follower.up || isUnknown(follower, 'log')) return false

    const firstDifference = findFirstDifference(log, follower.log)
    if (firstDifference <= log.lastIndex) {
      const hasConflict = firstDifference <= follower.log.lastIndex
      if (hasConflict || log.term(firstDifference) !== term) return true
    }
    const firstNeeded = Math.min(firstDifference, nextIndex[follower.id])
    return firstNeeded < commitIndex
  })
}

/**
 * Lists the leader's matchIndex and nextIndex for its followers.
 * @param {Journal} journal
 * @param {number} seq
 * @param {boolean} [always]  Whether to return the progress even if no log is being repaired.
 * @returns {Progress[]} the progress of each follower after event `seq`, during a repair and at the event that ends it
 */
export function listProgress(journal, seq, always = false) {
  const state = journal.at(seq)
  const replication = findReplication(state)
  if (!replication) return []

  const changesMatch = journal.event(seq).changes?.some(([field]) => field === 'matchIndex')
  const showsRepair = () => isRepairing(state) || (changesMatch && isRepairing(journal.at(seq - 1)))
  if (!always && !showsRepair()) return []

  const { matchIndex, nextIndex } = replication.leader
  return replication.followers.map(({ id }) => ({ node: id, match: matchIndex[id], next: nextIndex[id] }))
}

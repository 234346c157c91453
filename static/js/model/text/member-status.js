// Describes the place in the cluster of a node that does not vote (§6).

import { FOLLOWER } from '../journal/types.js'

/** @import { Journal } from '../journal/journal.js' */
/** @import { NodeState, State } from '../journal/types.js' */

/**
 * Returns the status of a follower that is not a voter.
 * @param {Journal} journal
 * @param {State} state  the cluster state at some event of
 *   `journal`
 * @param {NodeState} node
 * @returns {''|'catching up'|'learner'|'new node'|'leaving'|'removed, unaware'|'left the cluster'} the status, or '' if
 *   the node is a voter or not a follower. A node is leaving until the entry that removes it is committed, and then
 *   unaware for as long as its own configuration includes it.
 */
export function nonVoterStatus(journal, state, { id, role, voters, oldVoters, learners: ownLearners }) {
  const bit = 1 << id
  const [current] = journal.membershipHistory(state.seq)
  if (role !== FOLLOWER || current.allVoters & bit) return ''
  if (state.nodes.some(node => node.joining & bit)) return 'catching up'
  if (current.learners & bit) return 'learner'

  const removal = findRemoval(journal, state.seq, id)
  if (!removal) return 'new node'

  const { index, term } = removal
  const isCommitted = journal.commitsAt(state.seq)
  const isPending = index && state.nodes.some(({ log }) => log.at(index)?.term === term && !isCommitted(log, index))
  if (isPending) return 'leaving'

  const believesItIsMember = (voters | oldVoters | ownLearners) & bit
  return believesItIsMember ? 'removed, unaware' : 'left the cluster'
}

/**
 * Returns the last membership change through event `seq` that removed a node, if any.
 * @param {Journal} journal
 * @param {number} seq
 * @param {number} id
 */
function findRemoval(journal, seq, id) {
  const history = journal.membershipHistory(0, seq)
  /** @param {typeof history[number]} membership */
  const hasNode = ({ allVoters, learners }) => (allVoters | learners) & (1 << id)

  return history.findLast((membership, i) => {
    if (i === 0 || hasNode(membership) || !hasNode(history[i - 1])) return false
    // If the term also changed and the change was not forced, the node was never a member, because a new leader
    // overwrote the entry that added it.
    return membership.forced || history[i - 1].term === membership.term
  })
}

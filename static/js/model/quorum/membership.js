/**
 * Helpers for cluster membership and quorums (§6). Sets of nodes are bitsets in which bit i represents node i.
 */

import { nodeIdsInSet } from '../text/names.js'
import { FOLLOWER, LEADER } from '../journal/types.js'

/** @import { NodeState, State } from '../journal/types.js' */

/** @param {number} set @returns {number} the number of nodes in the set */
export const countNodes = set => nodeIdsInSet(set).length

/** @param {{id: number}[]} nodes @returns {number} */
export const toNodeSet = nodes => nodes.reduce((set, node) => set | (1 << node.id), 0)

/**
 * Returns the node's voter sets: one normally, or the old and then the new set during joint consensus.
 * @param {Pick<NodeState, 'voters'|'oldVoters'>} node
 * @returns {number[]}
 */
export const getVoterSets = ({ oldVoters, voters }) => [oldVoters, voters].filter(Boolean)

/** @param {number} voters @returns {number} the number of nodes that form a majority of `voters` */
export const majoritySize = voters => Math.floor(countNodes(voters) / 2) + 1

/** @param {State} state @returns {NodeState|undefined} the leader with the highest term among the nodes that are up */
export const newestLeader = state =>
  state.nodes.filter(node => node.up && node.role === LEADER).sort((a, b) => b.term - a.term)[0]

/**
 * Returns the status of a follower that is not a voter.
 * @param {import('../journal/journal.js').Journal} journal @param {State} state  the cluster state at some event of
 *   `journal` @param {NodeState} node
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
  const sets = journal.membershipHistory(0, state.seq)
  /** @param {typeof current} membership */
  const hasNode = ({ allVoters, learners }) => (allVoters | learners) & bit
  /**
   * Reports whether a membership change removed the node. If the term also changed and the change was not forced, the
   * node was never a member, because a new leader overwrote the entry that added it.
   * @param {typeof sets[number]} membership
   * @param {number} i
   */
  const removesNode = (membership, i) => {
    if (i === 0 || hasNode(membership) || !hasNode(sets[i - 1])) return false
    return membership.forced || sets[i - 1].term === membership.term
  }
  const removal = sets.findLast(removesNode)
  if (!removal) return 'new node'
  const { index, term } = removal
  const isCommitted = journal.commitsAt(state.seq)
  const isPending = index && state.nodes.some(({ log }) => log.at(index)?.term === term && !isCommitted(log, index))
  if (isPending) return 'leaving'
  return (voters | oldVoters | ownLearners) & bit ? 'removed, unaware' : 'left the cluster'
}

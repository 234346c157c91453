/**
 * Helpers for cluster membership and quorums (§6). Sets of nodes are bitsets in which bit i represents node i.
 *
 * @typedef {import('./types.js').State} State
 * @typedef {import('./types.js').NodeState} NodeState
 */

import { nodeIdsInSet } from './names.js'
import { FOLLOWER, LEADER } from './types.js'

/** @param {number} set @returns {number} the number of nodes in the set */
export const countNodes = set => nodeIdsInSet(set).length

/** @param {{id: number}[]} nodes @returns {number} */
export const toNodeSet = nodes => nodes.reduce((set, node) => set | (1 << node.id), 0)

/**
 * Returns the node's voter sets: one normally, or the old and then the new set during joint consensus.
 * @param {NodeState} node
 * @returns {number[]}
 */
export const getVoterSets = ({ oldVoters, voters }) => [oldVoters, voters].filter(Boolean)

/** @param {number} voters @returns {number} the number of nodes that form a majority of `voters` */
export const majoritySize = voters => Math.floor(countNodes(voters) / 2) + 1

/**
 * @param {NodeState} node
 * @param {number} set
 * @returns {boolean} whether `set` contains a majority of each of the node's configurations
 */
export function isQuorum(node, set) {
  const all = getVoterSets(node)
  return all.length > 0 && all.every(voters => countNodes(set & voters) >= majoritySize(voters))
}

/** @param {State} state @returns {NodeState|undefined} the leader with the highest term among the nodes that are up */
export const newestLeader = state =>
  state.nodes.filter(node => node.up && node.role === LEADER).sort((a, b) => b.term - a.term)[0]

/**
 * Returns the status of a follower that is not a voter.
 * @param {import('./journal.js').Journal} journal @param {State} state  the cluster state at some event of
 *   `journal` @param {NodeState} node
 * @returns {''|'catching up'|'new node'|'left the cluster'} the status, or '' if the node is a voter or not a
 *   follower
 */
export function nonVoterStatus(journal, state, { id, role }) {
  const bit = 1 << id
  if (role !== FOLLOWER || journal.membershipHistory(state.n)[0].set & bit) return ''
  if (state.nodes.some(node => node.joining & bit)) return 'catching up'
  const sets = journal.membershipHistory(0, state.n)
  /**
   * Reports whether a membership change removed the node. If the term also changed, the node was never a member,
   * because a new leader overwrote the entry that added it.
   * @param {typeof sets[number]} membership
   * @param {number} i
   */
  const removesNode = ({ set, term }, i) => !(set & bit) && sets[i - 1]?.term === term && sets[i - 1].set & bit
  return sets.some(removesNode) ? 'left the cluster' : 'new node'
}

/**
 * Helpers for cluster membership and quorums (§6). Sets of nodes are bitsets in which bit i represents node i.
 */

import { nodeIdsInSet } from '../text/names.js'
import { LEADER } from '../journal/types.js'

/** @import { NodeState, State } from '../journal/types.js' */

/**
 * @param {number} set
 * @returns {number} the number of nodes in the set
 */
export const countNodes = set => nodeIdsInSet(set).length

/**
 * @param {{id: number}[]} nodes
 * @returns {number}
 */
export const toNodeSet = nodes => nodes.reduce((set, node) => set | (1 << node.id), 0)

/**
 * Returns the node's voter sets: one normally, or the old and then the new set during joint consensus.
 * @param {Pick<NodeState, 'voters'|'oldVoters'>} node
 * @returns {number[]}
 */
export const getVoterSets = ({ oldVoters, voters }) => [oldVoters, voters].filter(Boolean)

/**
 * @param {number} voters
 * @returns {number} the number of nodes that form a majority of `voters`
 */
export const majoritySize = voters => Math.floor(countNodes(voters) / 2) + 1

/**
 * @param {State} state
 * @returns {NodeState|undefined} the leader with the highest term among the nodes that are up
 */
export const newestLeader = state =>
  state.nodes.filter(node => node.up && node.role === LEADER).sort((a, b) => b.term - a.term)[0]

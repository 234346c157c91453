// Determines which nodes are partitioned from a majority. It mirrors the logic in raft/trace/table.go.

import { linkStatus } from '../journal/state.js'
import { getVoterSets, majoritySize, countNodes } from './membership.js'

/** @import { State } from '../journal/types.js' */

/**
 * Returns the nodes that are connected to node `id` by two-way links, directly or through other nodes.
 * @param {State} state
 * @param {number} id
 * @returns {number} the connected nodes, as a bitset in which bit i represents node i
 */
function connectedComponent(state, id) {
  const found = [id]
  for (const a of found) {
    for (let b = 1; b < state.nodes.length; b++) {
      if (!found.includes(b) && !linkStatus(state, a, b) && !linkStatus(state, b, a)) found.push(b)
    }
  }
  return found.reduce((set, member) => set | (1 << member), 0)
}

/**
 * Finds the nodes that are partitioned from a majority. During joint consensus, that means from both majorities.
 * @param {State} state
 * @returns {boolean[]} indexed by node ID
 */
export function findMinorityNodes(state) {
  // Each node's group is the bitset of the nodes that it is connected to. Index 0 is not a node.
  const groups = state.nodes.map((_, id) => (id ? connectedComponent(state, id) : 0))
  const reachesOwnMajority = state.nodes.map((node, id) =>
    getVoterSets(node).some(voters => countNodes(groups[id] & voters) >= majoritySize(voters)),
  )

  const inMajority = state.nodes.map(({ voters }, id) => {
    if (voters) return reachesOwnMajority[id]
    // A node without a configuration is in the majority if a node in its group is.
    return reachesOwnMajority.some((reaches, peer) => reaches && groups[id] & (1 << peer))
  })

  const majorityGroups = groups.filter((_, id) => inMajority[id])
  return groups.map((group, id) => {
    if (id === 0) return false
    if (!inMajority[id]) return true
    // If two separate groups each have a majority, which violates Raft, the smaller one counts as partitioned.
    return majorityGroups.some(other => !(group & other) && countNodes(other) > countNodes(group))
  })
}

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
 * @param {State} state
 * @returns {boolean[]} for each node ID, whether the node is partitioned from a majority. The majority is that of
 *   the node's own configuration (old or new during joint consensus), or of a peer's configuration if the node has
 *   none. If two groups each have a majority, which violates Raft, the smaller group counts as partitioned.
 */
export function findMinorityNodes(state) {
  const sets = state.nodes.map((_, id) => (id ? connectedComponent(state, id) : 0))
  const reachesOwnMajority = state.nodes.map((node, id) =>
    getVoterSets(node).some(voters => countNodes(sets[id] & voters) >= majoritySize(voters)),
  )
  const inMajority = state.nodes.map(({ voters }, id) =>
    voters ? reachesOwnMajority[id] : reachesOwnMajority.some((won, b) => won && sets[id] & (1 << b)),
  )
  return sets.map(
    (set, id) =>
      id > 0 &&
      (!inMajority[id] ||
        sets.some((other, b) => inMajority[b] && !(set & other) && countNodes(other) > countNodes(set))),
  )
}

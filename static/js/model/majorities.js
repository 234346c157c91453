/**
 * Tallies progress toward a majority, both for an election (§5.2) and for committing an entry (§5.3). During joint
 * consensus there is one tally for each configuration (§6).
 *
 * @typedef {import('./journal.js').Journal} Journal
 * @typedef {import('./types.js').NodeState} NodeState
 * @typedef {'yes'|'pending'|'no'} VoterStatus
 * @typedef {{group: ''|'old voters'|'new voters', needed: number, count: number, voters: {id: number, status: VoterStatus}[]}} QuorumTally
 *   A count of the nodes that agree, toward a majority. `voters` lists the nodes that agreed first, then those that
 *   have not replied, then those that refused.
 */

import { getVoterSets, majoritySize, countNodes } from './membership.js'
import { nodeIdsInSet } from './names.js'

/** @type {VoterStatus[]} */
const STATUS_ORDER = ['yes', 'pending', 'no']

/**
 * @param {NodeState} node
 * @param {number} yes  the nodes that agreed, as a bitset in which bit i represents node i
 * @param {number} [no]
 * @returns {QuorumTally[]} one tally, or two during joint consensus (old voters, then new voters)
 */
export function tallyQuorums(node, yes, no = 0) {
  return getVoterSets(node).map((set, i, { length }) => {
    const voters = nodeIdsInSet(set).map(id => {
      const bit = 1 << id
      return { id, status: STATUS_ORDER[yes & bit ? 0 : no & bit ? 2 : 1] }
    })
    return {
      group: length < 2 ? '' : i ? 'new voters' : 'old voters',
      needed: majoritySize(set),
      count: countNodes(set & yes),
      voters: voters.sort((a, b) => STATUS_ORDER.indexOf(a.status) - STATUS_ORDER.indexOf(b.status)),
    }
  })
}

/**
 * Returns the vote tallies with which a node won its election.
 * @param {Journal} journal
 * @param {number} elected  the event in which the node became leader
 * @returns {QuorumTally[]}
 */
export function electionTallies(journal, elected) {
  const { at = 0, m } = journal.event(elected)
  const before = journal.at(elected - 1).nodes[at]
  const last = m ? journal.message(m).message : undefined
  return tallyQuorums(before, before.granted | (1 << at) | (last?.ok ? 1 << last.f : 0), before.refused)
}

/**
 * Returns tallies of the nodes that the leader knows to have stored its log through `index`. The leader counts itself
 * only for entries that are on its disk.
 * @param {NodeState} leader
 * @param {number} index
 * @returns {QuorumTally[]}
 */
export function replicationTallies(leader, index) {
  const leaderLast = leader.writes > 0 ? leader.diskLast : leader.log.lastIndex
  const stored = leader.match.map((match, id) => (id === leader.id ? leaderLast : match))
  return tallyQuorums(
    leader,
    stored.reduce((set, last, id) => (id && last >= index ? set | (1 << id) : set), 0),
  )
}

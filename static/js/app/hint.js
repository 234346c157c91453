// Suggests the user's next action in one short sentence, based on the state of the cluster.

import { REGISTER_COMMAND } from '../model/entries.js'
import { LEADER, FOLLOWER } from '../model/types.js'
import { listPendingMessages } from '../model/pending.js'
import { linkStatus } from '../model/state.js'
import { isQuorum, toNodeSet } from '../model/membership.js'
import { nodeName, nodeNames, nodeIdsInSet } from '../model/names.js'
import { isIsolated } from './menu-commands.js'

/** @typedef {import('../model/types.js').State} State */
/** @typedef {import('../model/types.js').NodeState} NodeState */
/** @typedef {import('../model/pending.js').PendingMessage} PendingMessage */

/**
 * The information besides the cluster state that determines which hint to show.
 * @typedef {object} HintContext
 * @property {boolean} atEnd  Whether the cursor is at the end of the run.
 * @property {number} responseCount  The number of results that clients have received.
 * @property {number} [branches]
 * @property {number} [members]  The cluster's members, as a bitset in which bit i represents node i.
 * @property {boolean} [playing]
 * @property {boolean} [watching]  Whether the user has read-only access.
 */

/**
 * @param {State} state  The cluster state at the cursor.
 * @param {HintContext} context
 * @returns {string} The hint, or '' if the user needs no more hints because they have completed a client request
 *   and created a branch.
 */
export function chooseHint(state, context) {
  const { atEnd, responseCount, branches = 1, members = -1, playing, watching } = context
  if (playing && atEnd && !watching) return 'Press Pause to stop, or click a message to deliver it manually.'
  if (playing) return 'Press Pause to step through events.'
  if (watching) return 'This session is read-only. Use Share to get your own copy.'
  if (!atEnd) return 'Press Play to continue. Any action here creates a branch.'
  if (responseCount > 0 && branches > 1) return ''
  const memberNodes = state.nodes.filter(({ id }) => id && members & (1 << id))
  const term = Math.max(...memberNodes.map(node => node.term))
  const newest = memberNodes.filter(node => node.up && node.term === term)
  const deliverable = listPendingMessages(state).filter(packet => packet.deliverable)
  const writes = memberNodes.find(node => node.up && !node.paused && node.writes > 0)
  if (writes && deliverable.length === 0)
    return `Click ${nodeName(writes.id)} and choose Flush to disk: its messages are waiting on fsync.`
  const leader = newest.find(node => node.role === LEADER)
  if (leader?.paused)
    return `Time out another node, then resume ${nodeName(leader.id)}, which still thinks it is the leader.`
  if (leader) return leaderHint(state, leader, deliverable, responseCount)
  const candidates = newest.filter(node => node.role !== FOLLOWER)
  if (candidates.length > 0) return electionHint(candidates, deliverable)
  if (deliverable.length > 0) return 'Click a message to deliver it, or press Deliver all.'
  const down = memberNodes.filter(node => !node.up)
  const next = memberNodes.find(node => node.up && !node.paused && !isIsolated(state, node.id))
  if (!next) return 'No nodes can reach each other. Restart or reconnect a node.'
  if (state.run) return 'Press Play to advance time until a timer expires.'
  const name = nodeName(next.id)
  if (down.length > 0) return `Click ${name} and choose Time out to hold an election without ${formatNodeList(down)}.`
  return `Click ${name} and choose Time out${term === 0 ? ', or press Play' : ''}.`
}

/** @param {NodeState[]} candidates @param {PendingMessage[]} deliverable @returns {string} */
function electionHint(candidates, deliverable) {
  const [first] = candidates
  const name = nodeName(first.id)
  if (deliverable.length === 0) return `${name} has no majority and no messages are in flight. Time out a node again.`
  if (candidates.length > 1) return `Deliver the messages: only one of ${formatNodeList(candidates)} can win.`
  if (deliverable.some(packet => packet.m.o === first.id && packet.m.f !== first.id))
    return `Deliver the reply to ${name}.`
  return 'Click a message to deliver it, or press Deliver all.'
}

/**
 * @param {State} state
 * @param {NodeState} leader
 * @param {PendingMessage[]} deliverable
 * @param {number} responseCount
 * @returns {string}
 */
function leaderHint(state, leader, deliverable, responseCount) {
  const name = nodeName(leader.id)
  const members = leader.voters | leader.oldVoters
  const others = state.nodes.filter(node => node !== leader && members & (1 << node.id))
  const heartbeat = `Click ${name} and choose Send heartbeat`
  if (deliverable.some(packet => packet.m.y === 'ca')) return 'Deliver the response to the client.'
  if (deliverable.length === 0) {
    if (isIsolated(state, leader.id)) return `Time out another node, or reconnect ${name}.`
    const reachable = others.filter(
      ({ id, up, paused }) => up && !paused && !linkStatus(state, leader.id, id) && !linkStatus(state, id, leader.id),
    )
    if (!isQuorum(leader, toNodeSet([leader, ...reachable])))
      return `${name} cannot reach a majority, so it cannot commit. Restore its majority, or time out another node.`
  }
  const reconfiguring = reconfigurationHint(leader, deliverable.length > 0, heartbeat)
  if (reconfiguring) return reconfiguring
  const last = leader.commit < leader.log.lastIndex ? lastCommand(leader) : ''
  if (last === REGISTER_COMMAND && deliverable.length > 0)
    return 'Deliver the messages to register the client’s session first.'
  if (last)
    return deliverable.length > 0 ? 'Deliver the messages to replicate the entry to a majority.' : `${heartbeat}.`
  if (responseCount === 0) return `Click ${name} and choose Client command.`
  if (deliverable.length > 0) return 'Deliver the remaining messages.'
  const down = others.filter(node => !node.up)
  if (down.length > 0) return `Restart ${formatNodeList(down)}, then send a heartbeat from ${name}.`
  const isolated = others.filter(node => isIsolated(state, node.id))
  if (others.some(node => node.commit < leader.commit && !isolated.includes(node)))
    return `${heartbeat} so that the followers learn the commit index.`
  if (isolated.length > 0) return `Click ${nodeName(isolated[0].id)} and choose Reconnect.`
  if (leader.term === 1) return `Click ${name} and choose Crash, or step back and try something else.`
  return 'Step back and try something else: drop a message, cut a link or add a node.'
}

/**
 * Returns the hint during a leadership transfer or membership change, or '' if neither is in progress.
 * @param {NodeState} leader
 * @param {boolean} inFlight  Whether any messages can be delivered.
 * @param {string} heartbeat
 * @returns {string}
 */
function reconfigurationHint(leader, inFlight, heartbeat) {
  const name = nodeName(leader.id)
  if (leader.target) {
    const target = nodeName(leader.target)
    return inFlight
      ? `Deliver the messages so that ${target} catches up and takes over.`
      : `Click ${name} and choose Time out to abort the transfer.`
  }
  if (leader.joining) {
    const learners = nodeNames(nodeIdsInSet(leader.joining))
    return inFlight
      ? `Deliver the messages so that ${learners} can catch up.`
      : `${heartbeat} so that ${learners} can catch up.`
  }
  if (!leader.oldVoters) return ''
  return `${inFlight ? 'Deliver the messages' : heartbeat}. The change needs a majority of both the old and the new configuration.`
}

/**
 * @param {NodeState} node
 * @returns {string} The command or configuration in the node's last log entry, or '' for a no-op.
 */
const lastCommand = ({ log }) => log.at(log.lastIndex)?.[2] ?? ''

/** @param {NodeState[]} nodes */
const formatNodeList = nodes => nodeNames(nodes.map(node => node.id))

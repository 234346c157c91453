// Computes which nodes can still reply to a node, given the state of the links and the messages in flight.

import { linkStatus } from '../journal/state.js'
import { HELD_AT_LINK } from '../journal/types.js'
import { isReply } from '../text/format.js'

/** @import { NodeState, Packet, State } from '../journal/types.js' */

/** @param {NodeState} node */
export const isRunning = node => node.up && !node.paused

/**
 * @param {State} state
 * @param {number} id
 * @returns {number[]} the IDs of the other nodes that can receive the node's requests and reply, or none
 *   if it is down or paused
 */
export function listResponders(state, id) {
  /** @param {Packet} packet */
  const isRequest = ({ message, hold }) => message.from === id && !isReply(message) && hold !== HELD_AT_LINK
  // A node with unflushed writes may be withholding a reply to an earlier request.
  /** @param {NodeState} other */
  const getsRequest = other => !linkStatus(state, id, other.id) || other.inbox.some(isRequest) || other.unflushedWrites
  if (!isRunning(state.nodes[id])) return []
  return state.nodes
    .filter(other => other.id !== id && isRunning(other))
    .filter(other => getsRequest(other) && !linkStatus(state, other.id, id))
    .map(other => other.id)
}

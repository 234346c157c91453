// Computes which nodes can still reply to a node, given the state of the links and the messages in flight.

import { linkStatus } from '../journal/state.js'
import { HELD_AT_LINK } from '../journal/types.js'
import { isReply } from '../text/format.js'

/** @import { NodeState, Packet, State } from '../journal/types.js' */

/** @param {NodeState} node */
export const isRunning = node => node.up && !node.paused

/**
 * Lists the nodes from which node `id` can still get a reply.
 * @param {State} state
 * @param {number} id
 * @returns {number[]} the IDs of the other nodes that can receive the node's requests and reply, or none
 *   if it is down or paused
 */
export function listResponders(state, id) {
  if (!isRunning(state.nodes[id])) return []

  /** @param {Packet} packet */
  const isRequest = ({ message, hold }) => message.from === id && !isReply(message) && hold !== HELD_AT_LINK
  /** @type {(from: number, to: number) => boolean} */
  const isOpen = (from, to) => !linkStatus(state, from, to)

  const responders = state.nodes.filter(other => {
    if (other.id === id || !isRunning(other)) return false
    // A node with unflushed writes may be withholding a reply to an earlier request.
    const getsRequest = isOpen(id, other.id) || other.inbox.some(isRequest) || other.unflushedWrites
    return getsRequest && isOpen(other.id, id)
  })
  return responders.map(other => other.id)
}

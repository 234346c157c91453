/**
 * Lists the pending messages and the actions that the user can perform on each.
 *
 * @typedef {object} PendingMessage
 * @property {Message} message
 * @property {number} due
 * @property {number} hold
 * @property {boolean} outbox  whether the message is still in its sender's outbox
 * @property {number} at  the node or client whose queue holds the message
 * @property {number} position  the message's zero-based position in its inbox or outbox
 * @property {boolean} deliverable
 * @property {Record<'deliver'|'delay'|'release'|'drop'|'duplicate'|'reorder', string>} whyNot
 *   for each action, the reason why it is unavailable, or '' if it is available
 */
import { HELD_AT_LINK, CLIENT, FREE, HELD, isClient } from '../journal/types.js'
import { nodeName } from '../text/names.js'

/** @import { Message } from '../schema/schema.js' */
/** @import { Packet, State } from '../journal/types.js' */

/**
 * @param {State} state
 * @returns {PendingMessage[]} all pending messages: node inboxes, then client responses, then
 *   outboxes, each in queue order
 */
export function listPendingMessages(state) {
  return [
    ...state.nodes.flatMap(node => node.inbox.map((packet, i) => toPendingMessage(state, packet, node.id, i, false))),
    ...state.clientInbox.map((packet, i) => toPendingMessage(state, packet, CLIENT, i, false)),
    ...state.nodes.flatMap(node => node.outbox.map((packet, i) => toPendingMessage(state, packet, node.id, i, true))),
  ]
}

/**
 * Returns why the node whose queue holds a message cannot send or handle it, or ''.
 * @param {State} state
 * @param {number} at  a node or a client
 * @param {boolean} outbox
 */
function describeStoppedNode(state, at, outbox) {
  if (outbox && !state.nodes[at].up) return `${nodeName(at)} is down`
  return state.nodes[at]?.paused ? `${nodeName(at)} is paused; resume it first` : ''
}

/**
 * Describes a packet, with the reason why each action on it is unavailable, or '' if the action is available.
 * @param {State} state
 * @param {Packet} packet
 * @param {number} at  the node or client whose queue holds the packet
 * @param {number} position  the packet's index in that queue
 * @param {boolean} outbox  whether the queue is an outbox
 * @returns {PendingMessage}
 */
function toPendingMessage(state, packet, at, position, outbox) {
  const { message, due, hold } = packet
  const isDelayed = hold === HELD || (!outbox && due > state.time)
  const inbox = isClient(at) ? state.clientInbox : state.nodes[at].inbox
  const queue = outbox ? state.nodes[at].outbox : inbox
  const whyNot = {
    deliver: describeStoppedNode(state, at, outbox),
    delay: outbox ? 'it has not been sent yet' : '',
    release: isDelayed ? '' : 'it is not delayed',
    drop: '',
    duplicate: isClient(message.to) ? 'responses to clients cannot be duplicated' : '',
    reorder: queue.length > 1 ? '' : 'it is the only message in its queue',
  }

  if (hold === HELD_AT_LINK) {
    const reason = `it is held on a cut link; reconnect ${nodeName(message.from)} to ${nodeName(message.to)} first`
    whyNot.deliver = reason
    whyNot.release = reason
    if (!outbox) whyNot.delay = 'it is already held on a cut link'
  }

  const deliverable = !whyNot.deliver && hold === FREE
  return { message, due, hold, outbox, at, position, deliverable, whyNot }
}

/**
 * Returns how far a message has traveled at virtual time `now`.
 * @param {{sent: number, due: number}} flight  the send and arrival times, in virtual ms
 * @param {number} now
 * @param {boolean} [reducedMotion]  whether
 *   the user prefers reduced motion, in which case the message is drawn halfway until it has almost arrived
 * @returns {number} the fraction of the trip completed, from 0 to 1
 */
export function flightProgress({ sent, due }, now, reducedMotion) {
  const progress = now >= due ? 1 : Math.max(0, (now - sent) / (due - sent))
  if (!reducedMotion) return progress
  return progress < 0.75 ? 0.5 : 1
}

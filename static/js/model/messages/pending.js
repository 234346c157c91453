/**
 * Lists the pending messages and the actions that the user can perform on each.
 *
 * @typedef {object} PendingMessage
 * @property {Message} m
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
 * @returns {PendingMessage[]} all pending messages: node inboxes, then client responses, then outboxes, each in queue order
 */
export function listPendingMessages(state) {
  return [
    ...state.nodes.flatMap(n => n.in.map((p, i) => toPendingMessage(state, p, n.id, i, false))),
    ...state.client.map((p, i) => toPendingMessage(state, p, CLIENT, i, false)),
    ...state.nodes.flatMap(n => n.out.map((p, i) => toPendingMessage(state, p, n.id, i, true))),
  ]
}

/**
 * @param {State} state
 * @param {Packet} p
 * @param {number} at
 * @param {number} position
 * @param {boolean} outbox
 * @returns {PendingMessage}
 */
function toPendingMessage(state, p, at, position, outbox) {
  const onCutLink = p.hold === HELD_AT_LINK
  const cutLinkReason = onCutLink
    ? `it is held on a cut link; reconnect ${nodeName(p.m.f)} to ${nodeName(p.m.o)} first`
    : ''
  const nodeReason =
    outbox && !state.nodes[at].up
      ? `${nodeName(at)} is down`
      : state.nodes[at]?.paused
        ? `${nodeName(at)} is paused; resume it first`
        : ''
  const held = p.hold === HELD || (!outbox && p.due > state.t)
  const queue = outbox ? state.nodes[at].out : isClient(at) ? state.client : state.nodes[at].in
  const whyNot = {
    deliver: onCutLink ? cutLinkReason : nodeReason,
    delay: outbox ? 'it has not been sent yet' : onCutLink ? 'it is already held on a cut link' : '',
    release: onCutLink ? cutLinkReason : held ? '' : 'it is not delayed',
    drop: '',
    duplicate: isClient(p.m.o) ? 'responses to clients cannot be duplicated' : '',
    reorder: queue.length > 1 ? '' : 'it is the only message in its queue',
  }
  return {
    m: p.m,
    due: p.due,
    hold: p.hold,
    outbox,
    at,
    position,
    deliverable: !whyNot.deliver && p.hold === FREE,
    whyNot,
  }
}

/**
 * Returns how far a message has traveled at virtual time `now`.
 * @param {{sent: number, due: number}} flight  the send and arrival times, in virtual ms @param {number} now @param {boolean} [reducedMotion]  whether
 *   the user prefers reduced motion, in which case the message is drawn halfway until it has almost arrived
 * @returns {number} the fraction of the trip completed, from 0 to 1
 */
export function flightProgress({ sent, due }, now, reducedMotion) {
  const progress = now >= due ? 1 : Math.max(0, (now - sent) / (due - sent))
  return reducedMotion ? (progress < 0.75 ? 0.5 : 1) : progress
}

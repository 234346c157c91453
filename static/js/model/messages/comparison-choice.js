/**
 * Chooses the messages that a view compares with their receivers' logs.
 *
 * @typedef {object} Candidate  A message that could be shown.
 * @property {number} id
 * @property {number} seq  The event in which the message was handled or, if it is pending, created.
 * @property {number} action  The number of the action that produced that event.
 * @property {number} interest  One of the values in INTEREST.
 */
import { compareMessage, isComparable, isNodeStep, readDecision } from './log-comparison.js'
import { isHighlighted } from '../teaching/highlights.js'
import { changedValue } from '../journal/state.js'
import { FREE } from '../journal/types.js'

/** @import { Highlight } from '../teaching/highlights.js' */
/** @import { Journal } from '../journal/journal.js' */
/** @import { LogComparison } from './log-comparison.js' */
/** @import { Event, NodeState } from '../journal/types.js' */

/** How much a message teaches, compared with the others in the same action. */
const INTEREST = { heartbeat: 0, routine: 1, pending: 2, rejection: 3, overwrite: 4, current: 5 }

/** The number of events before the cursor that are searched, which bounds the work in a long run. */
const SEARCHED_EVENTS = 1000

/** @param {Journal} journal @param {Event} e @returns {boolean} whether a node handled a comparable request in `e` */
const deliversComparable = (journal, e) => e.k === 'handle' && isComparable(journal.message(e.m ?? 0).message)

/** @param {Journal} journal @param {number} cursor @returns {Event[]} the events through `cursor`, newest first */
const listRecentEvents = (journal, cursor) => journal.events(Math.max(0, cursor - SEARCHED_EVENTS), cursor).reverse()

/**
 * Reports whether a later action has sent a node another request. If that request was lost, the earlier verdict would
 * look like its outcome.
 * @param {Event[]} events @param {number} node @param {Candidate} delivery
 */
const hasNewerRequest = (events, node, { action }) =>
  events.some(e => (e.a ?? 0) > action && e.new?.some(m => m.o === node && isComparable(m)))

/** @param {Journal} journal @param {Event} e  The delivery of a comparable request. */
function rateDelivery(journal, e) {
  const { message } = journal.message(e.m ?? 0)
  const installsSnapshot = message.y === 'is' && changedValue(e, 'snapshot') !== undefined
  if (installsSnapshot || changedValue(e, 'last') !== undefined) return INTEREST.overwrite
  if (readDecision(e, message).outcome === 'rejected') return INTEREST.rejection
  return message.y === 'ae' && !e.log ? INTEREST.heartbeat : INTEREST.routine
}

/**
 * Returns the most interesting delivery of the last action in which a node took a step. After a later step of the node,
 * only an overwritten log is still worth showing, or a rejection that no other type of request has followed.
 * @param {Journal} journal
 * @param {Event[]} steps  The node's steps, newest first.
 * @param {number} current  An event that takes precedence, or 0.
 * @returns {Candidate | undefined}
 */
function chooseDelivery(journal, steps, current) {
  const inAction = steps.filter(({ a }) => a === steps[0].a)
  const deliveries = inAction
    .filter(e => deliversComparable(journal, e))
    .map(e => {
      const interest = e.n === current ? INTEREST.current : rateDelivery(journal, e)
      return { id: e.m ?? 0, seq: e.n, action: e.a ?? 0, interest }
    })
  /** @param {Candidate} delivery */
  const typeOf = ({ id }) => journal.message(id).message.y
  const shown = deliveries.filter(delivery => {
    if (delivery.seq === steps[0].n || delivery.interest > INTEREST.rejection) return true
    return delivery.interest === INTEREST.rejection && typeOf(delivery) === typeOf(deliveries[0])
  })
  return shown.sort((a, b) => b.interest - a.interest)[0]
}

/**
 * @param {Journal} journal @param {NodeState} node @param {Highlight[]} highlights
 * @returns {Candidate | undefined} the request that would arrive next, of the highlighted ones if there are any
 */
function choosePending(journal, node, highlights) {
  const requests = node.in.filter(({ m }) => isComparable(m))
  const highlighted = requests.filter(({ m }) => isHighlighted(m, highlights))
  const packets = highlighted.length > 0 ? highlighted : requests
  const packet = packets.find(({ hold }) => hold === FREE) ?? packets[0]
  if (!packet) return undefined
  const { created } = journal.message(packet.m.id)
  const interest = node.up && packet.hold === FREE ? INTEREST.pending : INTEREST.routine
  return { id: packet.m.id, seq: created, action: journal.event(created).a ?? 0, interest }
}

/**
 * Returns at most one comparison for each receiver, with the most relevant one first. An action such as "Deliver all"
 * is summarized by its rejections and deletions, because its last messages are routine.
 * @param {Journal} journal
 * @param {number} cursor
 * @param {{focused?: number, prefersPending?: boolean, highlights?: Highlight[]}} [options]  `focused` is the ID of a message
 *   that takes precedence. `prefersPending` makes any pending request replace an earlier verdict, as a question about it needs.
 * @returns {LogComparison[]}
 */
export function listComparisons(journal, cursor, { focused = 0, prefersPending = false, highlights = [] } = {}) {
  const events = listRecentEvents(journal, cursor)
  const steps = events.filter(isNodeStep)
  const [latest] = steps
  // In the middle of an action, the caption describes the latest step, so the comparison must be about that step.
  const isMidAction = cursor < journal.length && journal.event(cursor + 1).a === latest?.a
  const current = isMidAction && latest ? latest.n : 0
  const candidates = journal.at(cursor).nodes.flatMap(node => {
    const own = steps.filter(({ at }) => at === node.id)
    const delivery = chooseDelivery(journal, own, current)
    const pending = choosePending(journal, node, highlights)
    if (!delivery || hasNewerRequest(events, node.id, delivery)) return pending ?? []
    if (!pending) return delivery
    return prefersPending || pending.seq > delivery.seq ? pending : delivery
  })
  candidates.sort((a, b) => b.action - a.action || b.interest - a.interest || b.seq - a.seq)
  const comparisons = [focused, ...candidates.map(({ id }) => id)].flatMap(
    id => compareMessage(journal, cursor, id) ?? [],
  )
  return comparisons.filter(({ message }, i) => comparisons.findIndex(other => other.message.o === message.o) === i)
}

/**
 * @param {Journal} journal
 * @param {number} cursor
 * @returns {LogComparison | null} the comparison that the latest step of any node made, or null if it made none
 */
export function findLatestComparison(journal, cursor) {
  const latest = listRecentEvents(journal, cursor).find(isNodeStep)
  return latest?.k === 'handle' ? compareMessage(journal, cursor, latest.m ?? 0) : null
}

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

/**
 * @param {Journal} journal
 * @param {Event} event
 * @returns {boolean} whether a node handled a comparable request in `event`
 */
const deliversComparable = (journal, event) =>
  event.kind === 'handle' && isComparable(journal.message(event.messageId ?? 0).message)

/**
 * @param {Journal} journal
 * @param {number} cursor
 * @returns {Event[]} the events through `cursor`, newest first
 */
const listRecentEvents = (journal, cursor) => journal.events(Math.max(0, cursor - SEARCHED_EVENTS), cursor).reverse()

/**
 * Reports whether a later action has sent a node another request. If that request was lost, the earlier verdict would
 * look like its outcome.
 * @param {Event[]} events
 * @param {number} node
 * @param {Candidate} delivery
 */
const hasNewerRequest = (events, node, { action }) =>
  events.some(
    event =>
      (event.action ?? 0) > action && event.newMessages?.some(message => message.to === node && isComparable(message)),
  )

/**
 * @param {Journal} journal
 * @param {Event} event  The delivery of a comparable request.
 */
function rateDelivery(journal, event) {
  const { message } = journal.message(event.messageId ?? 0)
  const installsSnapshot = message.type === 'InstallSnapshot' && changedValue(event, 'snapshotIndex') !== undefined
  if (installsSnapshot || changedValue(event, 'logTruncatedTo') !== undefined) return INTEREST.overwrite
  if (readDecision(event, message).outcome === 'rejected') return INTEREST.rejection
  return message.type === 'AppendEntries' && !event.entries ? INTEREST.heartbeat : INTEREST.routine
}

/**
 * Returns the most interesting delivery of the last action in which a node took a step.
 * @param {Journal} journal
 * @param {Event[]} steps  The node's steps, newest first.
 * @param {number} current  An event that takes precedence, or 0.
 * @returns {Candidate | undefined}
 */
function chooseDelivery(journal, steps, current) {
  const inAction = steps.filter(({ action }) => action === steps[0].action)
  const deliveries = inAction
    .filter(event => deliversComparable(journal, event))
    .map(event => {
      const interest = event.seq === current ? INTEREST.current : rateDelivery(journal, event)
      return { id: event.messageId ?? 0, seq: event.seq, action: event.action ?? 0, interest }
    })

  /** @param {Candidate} delivery */
  const typeOf = ({ id }) => journal.message(id).message.type
  const shown = deliveries.filter(delivery => {
    const isLatestStep = delivery.seq === steps[0].seq
    if (isLatestStep || delivery.interest > INTEREST.rejection) return true
    // An earlier rejection is still worth showing if the node's latest request has the same type.
    return delivery.interest === INTEREST.rejection && typeOf(delivery) === typeOf(deliveries[0])
  })
  return shown.sort((a, b) => b.interest - a.interest)[0]
}

/**
 * @param {Journal} journal
 * @param {NodeState} node
 * @param {Highlight[]} highlights
 * @returns {Candidate | undefined} the request that would arrive next, of the highlighted ones if there are any
 */
function choosePending(journal, node, highlights) {
  const requests = node.inbox.filter(({ message }) => isComparable(message))
  const highlighted = requests.filter(({ message }) => isHighlighted(message, highlights))
  const packets = highlighted.length > 0 ? highlighted : requests
  const packet = packets.find(({ hold }) => hold === FREE) ?? packets[0]
  if (!packet) return undefined

  const { createdSeq } = journal.message(packet.message.id)
  const interest = node.up && packet.hold === FREE ? INTEREST.pending : INTEREST.routine
  return { id: packet.message.id, seq: createdSeq, action: journal.event(createdSeq).action ?? 0, interest }
}

/**
 * Returns at most one comparison for each receiver, with the most relevant one first. An action such as "Deliver all"
 * is summarized by its rejections and deletions, because its last messages are routine.
 * @param {Journal} journal
 * @param {number} cursor
 * @param {{focused?: number, prefersPending?: boolean, highlights?: Highlight[]}} [options]  `focused` is the ID of a
 *   message that takes precedence. `prefersPending` makes any pending request replace an earlier verdict, as a
 *   question about it needs.
 * @returns {LogComparison[]}
 */
export function listComparisons(journal, cursor, { focused = 0, prefersPending = false, highlights = [] } = {}) {
  const events = listRecentEvents(journal, cursor)
  const steps = events.filter(isNodeStep)
  const [latest] = steps
  // In the middle of an action, the caption describes the latest step, so the comparison must be about that step.
  const isMidAction = cursor < journal.length && journal.event(cursor + 1).action === latest?.action
  const current = isMidAction && latest ? latest.seq : 0

  const candidates = journal.at(cursor).nodes.flatMap(node => {
    const ownSteps = steps.filter(step => step.node === node.id)
    const delivery = chooseDelivery(journal, ownSteps, current)
    const pending = choosePending(journal, node, highlights)
    if (!delivery || hasNewerRequest(events, node.id, delivery)) return pending ?? []
    if (!pending) return delivery
    return prefersPending || pending.seq > delivery.seq ? pending : delivery
  })

  // The latest action comes first, and within an action the most interesting message, and then the latest.
  candidates.sort((a, b) => b.action - a.action || b.interest - a.interest || b.seq - a.seq)
  const ids = [focused, ...candidates.map(({ id }) => id)]

  /** @type {Map<number, LogComparison>} */
  const byReceiver = new Map()
  for (const id of ids) {
    const comparison = compareMessage(journal, cursor, id)
    if (comparison && !byReceiver.has(comparison.message.to)) byReceiver.set(comparison.message.to, comparison)
  }
  return [...byReceiver.values()]
}

/**
 * @param {Journal} journal
 * @param {number} cursor
 * @returns {LogComparison | null} the comparison that the latest step of any node made, or null if it made none
 */
export function findLatestComparison(journal, cursor) {
  const latest = listRecentEvents(journal, cursor).find(isNodeStep)
  return latest?.kind === 'handle' ? compareMessage(journal, cursor, latest.messageId ?? 0) : null
}

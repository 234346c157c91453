/**
 * Computes the state of each node's election timer, which the ring draws as an arc and the diagram as a bar.
 *
 * @typedef {object} NodeTimer
 * @property {number} ringDuration  The node's longest possible timeout, which a full arc or bar
 *   represents, in milliseconds.
 * @property {number} timeout  The duration that the timer was set to, in milliseconds.
 * @property {number} due  The virtual time at which the timer fires, in milliseconds.
 * @property {number} [frozenAt]  The virtual time at which the node's clock was frozen, if it is.
 */
import { parseNodeOverrides } from '../rules/node-config.js'
import { changedValue } from '../journal/state.js'
import { CLOCK_FROZEN, LEADER } from '../journal/types.js'
import { isHidden } from '../teaching/hidden.js'
import { getConfigAt } from './current-config.js'

/** @import { Journal } from '../journal/journal.js' */
/** @import { NodeState, State } from '../journal/types.js' */
/** @import { Field } from '../schema/schema.js' */

/** The simulator's default range of election timeouts, in milliseconds. */
const DEFAULT_ELECTION_TIMEOUT = [150, 300]

/**
 * Computes the state of each node's election timer.
 * @param {Journal} journal
 * @param {State} state
 * @param {{timers?: {electionTimeout?: [number, number]}}} [config]
 * @returns {(NodeTimer | null)[]} each node's timer, indexed by node ID. It is null for a leader, for a node
 *   whose timer is not running, and for another implementation, which does not report its timer. All are
 *   null if timers are hidden.
 */
export function computeTimers(journal, state, config = {}) {
  const { timers } = getConfigAt(journal, state.seq, config)
  return state.nodes.map(node => {
    const due = node.electionDue
    const isCountingDown = state.running && node.up && due
    if (!isCountingDown || isHidden('timers')) return null
    if (node.role === LEADER || node.foreign) return null

    const overrides = parseNodeOverrides(node.overrides)
    const [, longest] = overrides.electionTimeout ?? timers?.electionTimeout ?? DEFAULT_ELECTION_TIMEOUT
    // The journal gives a clock's speed in thousandths. Dividing by that integer avoids floating-point error.
    const clockPerMille = Math.round(1000 * (overrides.clockSpeed ?? 1))
    const longestAtClockSpeed = Math.ceil((longest * 1000) / clockPerMille)

    const timeout = due - findChangeTime(journal, state, node, 'electionDue')
    return {
      ringDuration: Math.max(longestAtClockSpeed, timeout),
      timeout,
      due,
      frozenAt: node.paused === CLOCK_FROZEN ? findChangeTime(journal, state, node, 'paused') : undefined,
    }
  })
}

/**
 * Caches the starting event and the result of the latest `findChangeTime` search for each node and field. Without the
 * cache, every frame would scan far back in the journal for a paused node whose timer was set long ago.
 * @type {WeakMap<Journal, Map<string, {found: number, from: number}>>}
 */
const lastSearches = new WeakMap()

/**
 * Searches backward from `state` for a change of a node's field. It skips the events that its last search covered.
 * @param {Journal} journal
 * @param {State} state
 * @param {NodeState} node
 * @param {Field} field
 * @returns {number} the virtual time at which the node's field last changed, in milliseconds
 */
function findChangeTime(journal, state, node, field) {
  const searches = lastSearches.get(journal) ?? new Map()
  lastSearches.set(journal, searches)
  const key = `${node.id} ${field}`
  const { found, from } = searches.get(key) ?? { found: 0, from: 0 }

  let seq = state.seq
  for (; seq > 0; seq--) {
    // The previous search went back from event `from` to event `found` without meeting another change.
    if (found <= seq && seq <= from) seq = found
    const event = journal.event(seq)
    if (!event || (event.node === node.id && changedValue(event, field) !== undefined)) break
  }

  searches.set(key, { found: seq, from: state.seq })
  return journal.event(seq)?.time ?? 0
}

/**
 * @param {NodeTimer} timer
 * @param {number} now  The virtual time, in milliseconds.
 * @returns {number} the time until the timer fires, in milliseconds
 */
export const remainingTime = ({ due, timeout, frozenAt }, now) =>
  Math.max(0, Math.min(timeout, due - (frozenAt ?? now)))

/**
 * @param {NodeTimer | null} timer
 * @param {number} now
 * @returns {number} the filled part of the timer's bar, from 0 to 1
 */
export const remainingFraction = (timer, now) => (timer ? remainingTime(timer, now) / timer.ringDuration : 0)

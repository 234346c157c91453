// Compares two runs to find the first event at which they diverge and to describe the difference.

import { nodeName, requestName } from './names.js'
import { describeChanges } from './event-text.js'
import { messageText, noteTexts } from './format.js'

/** @typedef {import('./journal.js').Journal} Journal */

/**
 * @param {Journal} a
 * @param {Journal} b
 * @returns {number} the first event at which the runs differ, or 0 if they are equal or one is a prefix of the
 *   other
 */
export function findFirstDifference(a, b) {
  const commonLength = Math.min(a.length, b.length)
  for (let seq = 1; seq <= commonLength; seq++) {
    const x = a.event(seq)
    const y = b.event(seq)
    if (x !== y && JSON.stringify({ ...x, a: 0, v: 0 }) !== JSON.stringify({ ...y, a: 0, v: 0 })) return seq
  }
  return 0
}

/**
 * Finds the moment in one run that corresponds to a cursor in another. Different implementations perform the same
 * action with different numbers of events, so the runs are aligned by action.
 * @param {Journal} from @param {number} cursor @param {Journal} to
 * @returns {number} the last event of the same action in `to`, or its last event if `cursor` is at the end
 */
export function alignByAction(from, cursor, to) {
  if (cursor === 0) return 0
  let seq = to.length
  if (cursor < from.length) while (seq > 0 && (to.event(seq).a ?? 0) > (from.event(cursor).a ?? 0)) seq--
  return seq
}

/**
 * Describes what a node does at event `seq` in run `here` that it does not do in run `there`. It compares the node's
 * notes, then its sent messages, then its state changes, and reports the first difference.
 * @param {Journal} here @param {Journal} there @param {number} seq
 * @returns {string} the node's name and the difference, such as "N-1: votes for N-3"
 */
export function describeDivergence(here, there, seq) {
  if (seq > here.length) return 'the run ends here'
  const event = here.event(seq)
  if (event.k === 'section') return event.text ?? ''
  const other = seq <= there.length ? describeByCategory(there.event(seq)) : []
  const own = describeByCategory(event)
  const differs = own.findIndex((texts, i) => texts.join() !== other[i]?.join())
  const only = own[Math.max(0, differs)].filter(text => !other[differs]?.includes(text))
  return `${nodeName(event.at ?? 0)}: ${only.join('; ') || 'does not do this'}`
}

/**
 * @param {import('./types.js').Event} event
 * @returns {string[][]} four lists that describe the event: its notes, its sent messages, its readable state
 *   changes and its raw field changes
 */
function describeByCategory(event) {
  return [
    noteTexts(event),
    (event.new ?? []).map(message => `sends ${messageText(message)}`),
    describeChanges(event),
    [
      ...(event.c ?? []).map(([field, value]) => `${field} becomes ${value}`),
      ...(event.done ?? []).map(([request]) => `saves its response to request ${requestName(request)}`),
    ],
  ]
}

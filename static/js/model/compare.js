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
export function firstDifference(a, b) {
  const commonLength = Math.min(a.length, b.length)
  for (let seq = 1; seq <= commonLength; seq++) {
    const x = a.event(seq)
    const y = b.event(seq)
    if (x !== y && JSON.stringify({ ...x, a: 0, v: 0 }) !== JSON.stringify({ ...y, a: 0, v: 0 })) return seq
  }
  return 0
}

/**
 * Describes what a node does at event `seq` of run `here` but not of run `there`. It reports the first category that
 * differs: notes, sent messages, readable state changes, or raw field changes.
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
 * @returns {string[][]} descriptions of the event by category, from the most to the least readable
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

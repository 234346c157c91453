// Two runs side by side: where they part, and in what.

import { nodeName, requestName } from './names.js'
import { changes } from './sentences.js'
import { messageText, noteTexts } from './words.js'

/** @typedef {import('./journal.js').Journal} Journal */

/**
 * @param {Journal} a
 * @param {Journal} b
 * @returns {number} the first event at which two runs differ; 0 if one is the beginning of the other, or both are equal
 */
export function firstDifference(a, b) {
  const both = Math.min(a.length, b.length)
  for (let seq = 1; seq <= both; seq++) {
    const x = a.event(seq)
    const y = b.event(seq)
    if (x !== y && JSON.stringify({ ...x, a: 0, v: 0 }) !== JSON.stringify({ ...y, a: 0, v: 0 })) return seq
  }
  return 0
}

/**
 * What a node does at an event of one run and not at that of another: what it decides, or else what it sends, or else
 * what changes: in a reader's words, and only where these are the same as the journal has it.
 * @param {Journal} here @param {Journal} there @param {number} seq
 * @returns {string} "N-2: vote rejected: its log ends at 0/t0, mine at 1/t1, §5.4.1"
 */
export function onlyHere(here, there, seq) {
  if (seq > here.length) return 'ends here'
  const event = here.event(seq)
  if (event.k === 'section') return event.text ?? ''
  const other = seq <= there.length ? readings(there.event(seq)) : []
  const own = readings(event)
  const differs = own.findIndex((texts, i) => texts.join() !== other[i]?.join())
  const only = own[Math.max(0, differs)].filter(text => !other[differs]?.includes(text))
  return `${nodeName(event.at ?? 0)}: ${only.join('; ') || 'does not'}`
}

/** @param {import('./types.js').Event} event @returns {string[][]} */
function readings(event) {
  return [
    noteTexts(event),
    (event.new ?? []).map(message => `sends ${messageText(message)}`),
    changes(event),
    [
      ...(event.c ?? []).map(([field, value]) => `${field} becomes ${value}`),
      ...(event.done ?? []).map(([request]) => `remembers its answer to request ${requestName(request)}`),
    ],
  ]
}

// Finds the first difference between two runs that a reader cares about. Runs with different rules often differ at
// first only in a detail, such as what a node writes to its disk, and much later in what a node decides.

import { buildCaption, captionSentence } from '../model/captions/captions.js'
import { describeDivergence } from '../model/comparison/divergence.js'
import { changedValue } from '../model/journal/state.js'

/** @import { Journal } from '../model/journal/journal.js' */
/** @import { Event } from '../model/journal/types.js' */

/**
 * The kinds of events that only carry out what a node has decided, or start a section.
 * @type {Set<Event['kind']>}
 */
const MECHANICAL_KINDS = new Set(['send', 'clock', 'hold-at-link', 'lose', 'flush', 'section'])
/**
 * The kinds of events that happen to a node. Their captions can differ in the state that it keeps.
 * @type {Set<Event['kind']>}
 */
const PASSIVE_KINDS = new Set(['crash', 'restart'])
/** The fields whose change is a decision, even if the event's caption is about something else. */
const DECIDED_FIELDS = /** @type {const} */ (['commitIndex', 'lastApplied', 'logTruncatedTo'])
/** The number of events after the divergence that are searched. */
const SEARCHED_EVENTS = 500

/**
 * @param {Journal} journal
 * @param {number} from
 */
function listDecisions(journal, from) {
  const length = Math.min(SEARCHED_EVENTS, journal.length - from + 1)
  return Array.from({ length }, (_, i) => journal.event(from + i)).filter(({ kind }) => !MECHANICAL_KINDS.has(kind))
}

/**
 * Describes one event of each run. It returns undefined if the texts are equal, or if one is empty.
 * @param {Event[]} events
 * @param {Journal[]} journals
 * @param {(event: Event, journal: Journal) => string} describe
 */
function describeBoth(events, journals, describe) {
  const [a, b] = events.map((event, side) => ({ seq: event.seq, text: describe(event, journals[side]) }))
  return a.text && b.text && a.text !== b.text ? [a, b] : undefined
}

/**
 * Compares the decisions of two runs in pairs, to find the first difference that a reader cares about.
 * @param {Journal[]} journals  Two runs.
 * @param {number} divergence  The first event at which they differ in any way.
 * @returns {{seq: number, text: string}[]} for each run, the first event that the other run does not have in its place,
 *   and its caption. If the captions never differ, these are the details that differ at `divergence`.
 */
export function findDifferingDecisions(journals, divergence) {
  const lists = journals.map(journal => listDecisions(journal, divergence))
  /**
   * The latest decision that both runs make, but with different remarks, such as a vote that only one sends at once.
   */
  let latestRemark
  for (let i = 0; i < Math.min(lists[0].length, lists[1].length); i++) {
    const events = lists.map(list => list[i])
    const [a, b] = events
    const hasSameSubject = a.kind === b.kind && a.node === b.node
    if (hasSameSubject && PASSIVE_KINDS.has(a.kind)) continue

    // describeBoth returns undefined unless the two texts differ.
    const sentences = describeBoth(events, journals, captionSentence)
    // If different nodes act, an event is missing from one run, and the remark tells why.
    if (sentences) return hasSameSubject ? sentences : (latestRemark ?? sentences)

    const remarks = describeBoth(events, journals, (event, journal) => buildCaption(event, journal)?.text ?? '')
    const hasOtherEffect = DECIDED_FIELDS.some(field => changedValue(a, field) !== changedValue(b, field))
    if (remarks && hasOtherEffect) return remarks
    latestRemark = remarks ?? latestRemark
  }

  if (latestRemark) return latestRemark
  return journals.map((journal, side) => ({
    seq: divergence,
    text: describeDivergence(journal, journals[1 - side], divergence),
  }))
}

// Finds how much of a run a comparison shows after the event that its verdict is about.

import { getRepeatIndex } from '../history/repeats.js'
import { compareMoments, findEventAtMoment, momentOf } from './alignment.js'

/** @import { Journal } from '../journal/journal.js' */
/** @import { ComparedRun } from './alignment.js' */

/** The most events that a comparison shows after the decisive one when it opens. */
const MAX_CONSEQUENCES = 26
/** The time within which those events follow it, in simulated milliseconds. It includes an election timeout. */
const CONSEQUENCE_MS = 500

/**
 * Returns the last of an event's immediate consequences. They end when the user acts again, and do not include events
 * that only repeat a pattern. If the run is almost over, the result is its end.
 * @param {Journal} journal
 * @param {number} seq
 */
function findLastConsequence(journal, seq) {
  if (seq + MAX_CONSEQUENCES >= journal.length) return journal.length
  const repeats = getRepeatIndex(journal)
  const deadline = (journal.event(seq).time ?? 0) + CONSEQUENCE_MS
  const consequences = [seq]
  for (let next = seq + 1; next <= journal.length && consequences.length <= MAX_CONSEQUENCES; next++) {
    const { move, action, time = 0 } = journal.event(next)
    const isUsersAction = move === undefined && action !== journal.event(next - 1).action
    if (isUsersAction || time > deadline) break
    if (!repeats.has(next)) consequences.push(next)
  }
  return Math.max(...consequences)
}

/**
 * Returns the cursor at which a comparison shows an event and its immediate consequences.
 * @param {ComparedRun[]} runs  The cursor belongs to the first run.
 * @param {{side: number, seq: number}} event
 */
export function findCursorAfter(runs, { side, seq }) {
  const last = findLastConsequence(runs[side].journal, seq)
  if (side === 0) return last
  const moment = momentOf(runs[1], last)
  const before = findEventAtMoment(runs[0], moment)
  const reachesMoment = before > 0 && compareMoments(momentOf(runs[0], before), moment) === 0
  return reachesMoment ? before : Math.min(before + 1, runs[0].journal.length)
}

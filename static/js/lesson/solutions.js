// Compares the reader's solution of a task with the script's, and finds what remains to be shown after the goal.

import { labelKeyMoment } from '../model/key-moments/key-moment-text.js'
import { listKeyMoments } from '../model/key-moments/key-moments.js'

/** @import { Journal } from '../model/journal/journal.js' */
/** @import { Stop } from './stops.js' */

/** @typedef {{journal: Journal, solved: number}} Solution  A run that reaches a task's goal at event `solved`. */

/**
 * Returns the key moments after event `start`, without their order.
 * @param {Solution} solution
 * @param {number} start
 */
const summarizeMoments = ({ journal, solved }, start) =>
  listKeyMoments(journal, solved, { after: start })
    .filter(({ kind }) => kind !== 'loss') // A message that is left in flight has the same effect as a lost one.
    .map(moment => labelKeyMoment(journal, moment))
    .sort()
    .join()

/**
 * Returns the picture at the goal, without the messages in flight.
 * @param {Solution} solution
 */
function summarizePicture({ journal, solved }) {
  const { nodes, links } = journal.at(solved)
  return JSON.stringify([
    nodes.slice(1).map(({ up, role, term, votedFor, log }) => [up, role, term, votedFor, log.slice()]),
    links,
  ])
}

/**
 * Reports whether two solutions have the same key moments, and end with the same roles, terms, votes, logs and links.
 * @param {Solution} a
 * @param {Solution} b
 * @param {number} start  The event at which the task starts.
 */
export function isSameSolution(a, b, start) {
  if (summarizeMoments(a, start) !== summarizeMoments(b, start)) return false
  return summarizePicture(a) === summarizePicture(b)
}

/**
 * Lists the stops that a reader who has reached a task's goal has yet to see. The routine deliveries that finish the
 * script's solution are not among them.
 * @param {Stop[]} stops
 * @param {{solved?: number, end?: number}} task  The events at which the script reaches the goal and ends its solution.
 */
export const listStopsAfterGoal = (stops, { solved = 0, end = 0 }) =>
  stops.filter(({ seq, event }) => (event ? event > solved : seq > end))

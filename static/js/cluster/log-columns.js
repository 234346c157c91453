/**
 * Chooses which log indexes the log table shows. It reads only a few entries, however long the logs are.
 *
 * @typedef {{from: number, to: number, hidden?: boolean}} Column  A column of the log table. It covers one log
 *   index, all indexes that exist only in snapshots, or a range of indexes that is hidden for lack of space.
 */

import { clamp } from '../model/clamp.js'

/** @import { Log } from '../model/journal/log.js' */

/** The width of a hidden column, as a fraction of the narrowest entry column's width. */
export const HIDDEN_COLUMN_RATIO = 0.65

/**
 * The number of indexes at the end of the logs that are compared one by one. Unlike a binary search, this finds
 * conflicts even if Log Matching is violated.
 */
const SCANNED_INDEXES = 100

/**
 * @param {Log[]} logs
 * @param {number} index
 * @returns {boolean} whether two of the logs have different entries at the index
 */
export function hasConflict(logs, index) {
  const [first, ...others] = logs.map(log => log.at(index)).filter(entry => entry !== undefined)
  return others.some(entry => entry.term !== first.term || entry.command !== first.command)
}

/**
 * Finds where two logs diverge by binary search, which is valid because entries with the same index and term have
 * identical prefixes (Log Matching, §5.3).
 * @param {Log} a
 * @param {Log} b
 * @returns {number} the first index at which the logs differ
 */
export function findFirstDifference(a, b) {
  const last = Math.min(a.lastIndex, b.lastIndex)
  let same = Math.min(last, Math.max(a.snapshotIndex, b.snapshotIndex))
  let other = last + 1
  while (other - same > 1) {
    const middle = (same + other) >> 1
    if (a.term(middle) === b.term(middle)) same = middle
    else other = middle
  }
  return other
}

/**
 * Returns the candidate indexes for columns, most important first: conflicts, then entries that some logs lack, and
 * finally the entries on which all logs agree.
 * @param {Log[]} logs
 * @param {number} last  The last index of any log.
 * @param {number[]} pinned  The indexes that the current event concerns.
 * @param {number} limit  The most columns that can be shown.
 */
function rankIndexes(logs, last, pinned, limit) {
  const differences = logs.flatMap(a =>
    logs.filter(b => b.lastIndex <= a.lastIndex).map(b => findFirstDifference(a, b)),
  )
  const divergences = [...new Set(differences)].filter(index => index <= last).sort((a, b) => a - b)

  // Conflicts are sought only right after each divergence and at the end, because the logs can be long.
  const tail = Array.from({ length: Math.min(last, SCANNED_INDEXES) }, (_, i) => last - i)
  const following = divergences.flatMap(index => range(index, limit))
  const conflicts = [...new Set([...following, ...tail])]
    .filter(index => hasConflict(logs, index))
    .sort((a, b) => a - b)

  const isIncomplete = (/** @type {number} */ index) => logs.some(log => log.lastIndex < index)
  return new Set([
    ...divergences.filter(index => conflicts.includes(index)),
    ...[...pinned, last].filter(index => isIncomplete(index) || conflicts.includes(index)),
    ...conflicts,
    ...pinned,
    ...divergences,
    ...tail,
  ])
}

/**
 * @param {number} from
 * @param {number} length
 */
const range = (from, length) => Array.from({ length }, (_, i) => from + i)

/**
 * Returns a column for each index, and a hidden column for each gap before, between or after them.
 * @param {number[]} indexes  The indexes to show, in ascending order.
 * @param {number} compacted  The index whose column also covers all earlier indexes, or 0.
 * @param {number} last  The last index of any log.
 * @returns {Column[]}
 */
function buildColumns(indexes, compacted, last) {
  const columns = []
  let next = 1
  for (const index of indexes) {
    const from = index === compacted ? 1 : index
    if (from > next) columns.push({ from: next, to: from - 1, hidden: true })
    if (index <= last) columns.push({ from, to: index })
    next = index + 1
  }
  if (next <= last) columns.push({ from: next, to: last, hidden: true })
  return columns
}

/**
 * Selects the columns of the log table. If they do not all fit, it collapses the columns where the logs agree first.
 * @param {Log[]} logs
 * @param {number} maxColumns  The number of entry columns that fit, which may be fractional.
 * @param {{startIndex?: number, members?: Log[], pinned?: number[]}} [options]  `startIndex` is the first index that
 *   the user asked to see. `members` are the logs to compare, and `pinned` are indexes to show if possible.
 * @returns {Column[]}
 */
export function selectColumns(logs, maxColumns, { startIndex = 0, members = logs, pinned = [] } = {}) {
  const last = Math.max(0, ...logs.map(log => log.lastIndex))
  // One column stands for all indexes that exist only in snapshots.
  const compacted = Math.min(last, ...logs.filter(log => log.lastIndex > 0).map(log => log.snapshotIndex))
  const first = Math.max(1, compacted)
  const count = last - first + 1
  if (count <= maxColumns) return buildColumns(range(first, count), compacted, last)

  if (startIndex > 0) {
    // A page leaves room for a hidden column on each side.
    const pageSize = Math.max(1, Math.floor(maxColumns - 2 * HIDDEN_COLUMN_RATIO))
    const pageStart = clamp(startIndex, first, last - pageSize + 1)
    return buildColumns(range(pageStart, pageSize), compacted, last)
  }

  // Add indexes by importance until the table is full. The first one is shown even if it does not fit.
  /** @type {number[]} */
  let shown = []
  for (const index of rankIndexes(members, last, pinned, Math.ceil(maxColumns))) {
    if (index < first || index > last) continue
    const extended = [...shown, index].sort((a, b) => a - b)
    const columns = buildColumns(extended, compacted, last)
    const width = columns.reduce((sum, { hidden }) => sum + (hidden ? HIDDEN_COLUMN_RATIO : 1), 0)
    if (shown.length && width > maxColumns) break
    shown = extended
  }
  return buildColumns(shown, compacted, last)
}

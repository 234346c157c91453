/**
 * Chooses which log indexes the log table shows. It reads only a few entries, however long the logs are.
 *
 * @typedef {import('../model/log.js').Log} Log
 * @typedef {{from: number, to: number, hidden?: boolean}} Column  A column of the log table. It covers one log
 *   index, all indexes that exist only in snapshots, or a range of indexes that is hidden for lack of space.
 */

/** The log table reserves a column for the index at which the logs diverge only if at least this many columns fit. */
const MIN_COLUMNS_TO_PIN = 5

/** The minimum number of columns that the log table shows if they fit, even when the logs are empty. */
const INITIAL_COLUMNS = 8

/**
 * @internal
 * @param {Log[]} logs
 * @returns {number} the first index at which any log differs from the longest log, or 0 if they all match
 */
export function findDivergenceIndex(logs) {
  if (logs.length === 0) return 0
  const longest = logs.reduce((a, b) => (b.lastIndex > a.lastIndex ? b : a))
  const divergences = logs.map(log => findFirstDifference(longest, log)).filter(index => index <= longest.lastIndex)
  return divergences.length > 0 ? Math.min(...divergences) : 0
}

/**
 * Finds where two logs diverge by binary search, which is valid because entries with the same index and term have
 * identical prefixes (Log Matching, §5.3).
 * @param {Log} longer @param {Log} log @returns {number} the first index at which the logs differ
 */
function findFirstDifference(longer, log) {
  let same = Math.min(log.lastIndex, Math.max(longer.snapshotIndex, log.snapshotIndex))
  let other = log.lastIndex + 1
  while (other - same > 1) {
    const middle = (same + other) >> 1
    if (longer.term(middle) === log.term(middle)) same = middle
    else other = middle
  }
  return other
}

/**
 * Selects the columns of the log table: the end of the logs, the next free index and, if there is space, the index
 * at which the logs diverge.
 * @param {Log[]} logs @param {number} maxColumns  The number of columns that fit. @param {number} [startIndex]  The first index to show,
 *   or 0 to show the end of the logs.
 * @param {Log[]} [members]  The logs to check for divergence.
 * @returns {Column[]}
 */
export function selectColumns(logs, maxColumns, startIndex = 0, members = logs) {
  const nonEmpty = logs.filter(log => log.lastIndex > 0)
  const end = Math.max(0, ...nonEmpty.map(log => log.lastIndex)) + 1
  const first = Math.min(end, ...nonEmpty.map(log => log.firstIndex))
  const covered = first > 1 ? 1 : 0 // One column stands for all indexes that exist only in snapshots.
  const count = covered + end - first + 1
  /** @param {number} position @returns {Column} */
  const column = position =>
    position < covered
      ? { from: 1, to: first - 1 }
      : { from: first + position - covered, to: first + position - covered }
  /** @param {number} index */
  const positionOf = index => Math.max(0, index - first + covered)
  /** @param {number} position @param {number} length */
  const visibleColumns = (position, length) => Array.from({ length }, (_, i) => column(position + i))
  /**
   * Returns a hidden column for the positions from `position` up to `next`, if there are any.
   * @param {number} position
   * @param {number} next
   * @returns {Column[]}
   */
  const hiddenColumn = (position, next) =>
    next > position ? [{ from: column(position).from, to: column(next - 1).to, hidden: true }] : []

  if (count <= maxColumns) return visibleColumns(0, Math.max(count, Math.min(maxColumns, INITIAL_COLUMNS)))
  const fit = Math.max(1, maxColumns - 1)
  if (startIndex > 0) {
    const start = Math.min(positionOf(startIndex), count - fit)
    return [...hiddenColumn(0, start), ...visibleColumns(start, fit), ...hiddenColumn(start + fit, count)]
  }
  const divergence = findDivergenceIndex(members)
  const pinned = positionOf(divergence)
  if (divergence && maxColumns >= MIN_COLUMNS_TO_PIN && pinned < findTailStartColumn(count, fit)) {
    const start = findTailStartColumn(count, fit - 1)
    return [
      ...hiddenColumn(0, pinned),
      column(pinned),
      ...hiddenColumn(pinned + 1, start),
      ...visibleColumns(start, fit - 1),
    ]
  }
  const start = findTailStartColumn(count, fit)
  return [...hiddenColumn(0, start), ...visibleColumns(start, fit)]
}

/**
 * Returns the position of the first column when the end of the logs is shown. It advances several columns at a time
 * so that cells do not shift with every new entry.
 * @param {number} count
 * @param {number} fit
 */
function findTailStartColumn(count, fit) {
  const step = Math.ceil(fit / 4)
  return Math.ceil((count - fit) / step) * step
}

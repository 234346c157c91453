// The edits that the puzzle's grid supports. Every function returns a new value and leaves its arguments unchanged.

import { clamp } from '../model/clamp.js'
import { parsePuzzle } from '../model/teaching/puzzle-text.js'
import { PUZZLE_LIMITS } from '../model/schema/schema-puzzle.js'
import { parsePuzzleAddress } from './puzzle-address.js'

/** @import { Puzzle } from '../model/teaching/puzzle-text.js' */

/**
 * A puzzle with the position of its cursor.
 * @typedef {object} Draft
 * @property {Puzzle} puzzle
 * @property {number} row  The selected log, counting from 0.
 * @property {number} column  The selected entry, counting from 0. The column after the last entry appends to the log.
 * @property {'digit'|'separator'|'separatedDigit'} [typed]  The last character typed, if the
 *   cursor has not moved since.
 */

/**
 * Reports whether a puzzle is within the server's limits.
 * @param {Puzzle} puzzle
 */
export const fitsLimits = ({ logs, terms, commits }) =>
  logs.length <= PUZZLE_LIMITS.nodes &&
  Math.max(...commits, ...logs.map(log => log.length)) <= PUZZLE_LIMITS.entries &&
  Math.max(...terms, ...logs.flat()) <= PUZZLE_LIMITS.term

/**
 * Returns a draft whose cursor is on the cell nearest to the given one.
 * @param {Puzzle} puzzle
 * @param {number} row
 * @param {number} column
 * @returns {Draft}
 */
export function placeCursor(puzzle, row, column) {
  row = clamp(row, 0, puzzle.logs.length - 1)
  return { puzzle, row, column: clamp(column, 0, puzzle.logs[row].length) }
}

/**
 * Replaces the selected log and moves the cursor, unless the log exceeds a limit. Gaps at the
 * end of the log are dropped.
 * @param {Draft} draft
 * @param {number[]} log
 * @param {number} column
 */
function replaceLog(draft, log, column) {
  const logs = draft.puzzle.logs.with(draft.row, log.slice(0, log.findLastIndex(Boolean) + 1))
  const puzzle = { ...draft.puzzle, logs, unspecified: draft.puzzle.unspecified.with(draft.row, false) }
  return fitsLimits(puzzle)
    ? placeCursor(puzzle, draft.row, column)
    : placeCursor(draft.puzzle, draft.row, draft.column)
}

/**
 * Applies a key that moves the cursor or removes an entry.
 * @param {Draft} draft
 * @param {string} key  The value of KeyboardEvent.key.
 * @returns {Draft|undefined} The result is undefined for any other key.
 */
export function pressKey(draft, key) {
  const { puzzle, row, column } = draft
  const log = puzzle.logs[row]
  // After typing, the cursor has already advanced, so Backspace refers to the entry before it.
  const isAfterEntry = column > 0 && (column === log.length || Boolean(draft.typed))
  /** @type {Record<string, () => Draft>} */
  const actions = {
    ArrowLeft: () => placeCursor(puzzle, row, column - 1),
    ArrowRight: () => placeCursor(puzzle, row, column + 1),
    ArrowUp: () => placeCursor(puzzle, row - 1, column),
    ArrowDown: () => placeCursor(puzzle, row + 1, column),
    Home: () => placeCursor(puzzle, row, 0),
    End: () => placeCursor(puzzle, row, Infinity),
    Enter: () => placeCursor(puzzle, (row + 1) % puzzle.logs.length, 0),
    Backspace: () => replaceLog(draft, log.toSpliced(isAfterEntry ? column - 1 : column, 1), column - 1),
    Delete: () => replaceLog(draft, log.toSpliced(column, 1), column),
  }
  return actions[key]?.()
}

/**
 * Types one character. A digit sets the selected entry's term and advances the cursor, so "112" writes three entries.
 * After a space, comma or period, two digits form one term, so "1 1 12" also writes three. Because there is no term 0,
 * a zero always extends the preceding digit. An underscore marks an empty log as not given, and replaces an entry with
 * a gap. Other characters are ignored.
 * @param {Draft} draft
 * @param {string} character
 * @returns {Draft}
 */
export function typeCharacter(draft, character) {
  const { puzzle, row, column, typed } = draft
  const log = puzzle.logs[row]
  if (/[ ,.]/.test(character)) return { ...draft, typed: 'separator' }
  if (character === '_' && log.length === 0) return placeCursor(setNodeStatus(puzzle, row, 'unspecified'), row, 0)
  if (character === '_') return replaceLog(draft, log.toSpliced(column, 1, 0), column + 1) // Term 0 is a gap.
  if (!/\d/.test(character)) return draft

  const digit = Number(character)
  const extendsTerm = typed === 'separatedDigit' || (typed === 'digit' && digit === 0)
  if (extendsTerm) {
    // The cursor has already moved past the entry.
    const term = 10 * log[column - 1] + digit
    return { ...replaceLog(draft, log.with(column - 1, term), column), typed: 'digit' }
  }
  if (digit === 0) return draft

  const next = replaceLog(draft, log.toSpliced(column, 1, digit), column + 1)
  const exceedsLimit = next.puzzle === puzzle // replaceLog keeps the puzzle if the new log does not fit.
  if (exceedsLimit) return next
  return { ...next, typed: typed === 'separator' ? 'separatedDigit' : 'digit' }
}

/**
 * Appends an entry with the same term as the last one to the selected log, and selects it.
 * @param {Draft} draft
 */
export function appendEntry(draft) {
  const log = draft.puzzle.logs[draft.row]
  return replaceLog(draft, [...log, log.at(-1) ?? 1], log.length)
}

/**
 * Pastes text. A single list of terms overwrites entries from the cursor on. A puzzle's text or link replaces the whole
 * puzzle, and so do several lines with one log each, which may start with a label such as "S1:".
 * @param {Draft} draft
 * @param {string} text
 * @returns {Draft|null} The result is null if the text has none of these forms or exceeds a limit.
 */
export function pasteText(draft, text) {
  const label = /^(\(?[a-z][\w -]*[:)]|[a-z]+-?\d\b)/i // Such as "S1:", "(a)" or "N-1".
  const termList = /^\[?\d+((, ?\d+)*|(\s+\d+)*)\]?$/ // Such as "[1, 1, 2]" or "1 1 2".
  const lines = text.trim().split(/\s*\n\s*/)
  const logs = lines.map(line => line.replace(label, '').match(/[^\s,[\]]+/g) ?? [])

  const isOneLog = lines.length === 1 && termList.test(lines[0])
  if (isOneLog) {
    const terms = logs[0].map(Number)
    const log = draft.puzzle.logs[draft.row].toSpliced(draft.column, terms.length, ...terms)
    const next = replaceLog(draft, log, draft.column + terms.length)
    const exceedsLimit = next.puzzle === draft.puzzle
    return terms.includes(0) || exceedsLimit ? null : next
  }

  // Try the lines as one log each, where "-" is an empty log, and then the text as a link or a puzzle.
  const link = /#\/puzzle\S*/.exec(text)?.[0]
  const table = lines.length > 1 && parsePuzzle(logs.map(log => log.join() || '-').join(' '))
  const puzzle = table || parsePuzzle(link ? parsePuzzleAddress(link).text : text)
  return puzzle && fitsLimits(puzzle) ? placeCursor(puzzle, draft.row, draft.column) : null
}

/**
 * Removes the last nodes, or adds nodes with empty logs.
 * @param {Puzzle} puzzle
 * @param {number} count
 * @returns {Puzzle}
 */
export function resizeCluster({ logs, unspecified, terms, commits, leader, crashed }, count) {
  /** @type {<T>(values: T[], initial: T) => T[]} */
  const resize = (values, initial) => Array.from({ length: count }, (_, i) => values[i] ?? initial)
  return {
    logs: resize(logs, []),
    unspecified: resize(unspecified, false),
    terms: resize(terms, 0),
    commits: resize(commits, 0),
    leader: leader > count ? 0 : leader,
    crashed: resize(crashed, false),
  }
}

/**
 * Reports whether a puzzle gives anything besides the logs.
 * @param {Puzzle} puzzle
 */
export const hasNodeState = ({ terms, commits, leader, crashed }) =>
  [leader, ...terms, ...commits, ...crashed].some(Boolean)

/**
 * Returns a puzzle that gives only the logs.
 * @param {Puzzle} puzzle
 */
export const clearNodeState = ({ logs, unspecified }) =>
  resizeCluster({ logs, unspecified, terms: [], commits: [], leader: 0, crashed: [] }, logs.length)

/**
 * Makes a node the leader, a crashed node, a running node whose log is not given, or none of these.
 * @param {Puzzle} puzzle
 * @param {number} row
 * @param {string} status  'leader', 'crashed', 'unspecified' or ''
 * @returns {Puzzle}
 */
export function setNodeStatus(puzzle, row, status) {
  const id = row + 1
  const next = { ...puzzle, crashed: puzzle.crashed.with(row, status === 'crashed') }
  if (status === 'leader') next.leader = id
  else if (puzzle.leader === id) next.leader = 0

  // A crash does not change whether the log is given.
  const isUnspecified = status === 'crashed' ? puzzle.unspecified[row] : status === 'unspecified'
  next.unspecified = puzzle.unspecified.with(row, isUnspecified)
  if (status === 'unspecified') {
    next.logs = puzzle.logs.with(row, [])
    next.commits = puzzle.commits.with(row, 0)
  }
  return next
}

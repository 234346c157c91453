// Converts between a log puzzle and its text form, such as "1,1,2 1,1,1,3 - terms=2,3,_ leader=2 crashed=3".
// Package raft/puzzle defines that form, validates puzzles and words the errors. This module reads only the syntax.

/**
 * @typedef {object} Puzzle  The arrays have one item per node, starting with N-1.
 * @property {number[][]} logs  The term of each entry, where 0 is a gap.
 * @property {boolean[]} unspecified  Whether the log is not given. Such a log is empty in `logs`.
 * @property {number[]} terms  The current terms, where 0 means not given.
 * @property {number[]} commits  The commit indexes, where 0 means not given.
 * @property {number} leader  The ID of the current leader, or 0.
 * @property {boolean[]} crashed
 */

const LOG = /^(-|_|(([1-9]\d*|_),)*[1-9]\d*)$/
const SETTING = /^(terms|commits|leader|crashed)=((?:\d{1,3}|_)(?:,(?:\d{1,3}|_))*)$/

/**
 * Returns the puzzle that `text` describes, or null if its syntax is wrong.
 * @param {string} text
 * @returns {Puzzle|null}
 */
export function parsePuzzle(text) {
  const words = text.split(/[\s/]+/).filter(Boolean)
  const logs = words
    .filter(word => LOG.test(word))
    .map(word => (/\d/.test(word) ? word.split(',').map(term => Number(term) || 0) : []))
  const unspecified = logs.map((_, i) => words[i] === '_')
  /** @type {Record<string, number[]>} */
  const settings = {}
  for (const word of words.slice(logs.length)) {
    const [, name, values] = SETTING.exec(word) ?? []
    if (!name || name in settings) return null
    if (name === 'terms' && values.split(',').map(Number).includes(0)) return null
    settings[name] = values.split(',').map(value => Number(value) || 0)
  }
  const { terms = logs.map(() => 0), commits = logs.map(() => 0), leader = [], crashed = [] } = settings
  if (logs.length === 0 || terms.length !== logs.length || commits.length !== logs.length) return null
  if (leader.length > 1 || [...leader, ...crashed].some(id => id < 1 || id > logs.length)) return null
  return {
    logs,
    unspecified,
    terms,
    commits,
    leader: leader[0] ?? 0,
    crashed: logs.map((_, i) => crashed.includes(i + 1)),
  }
}

/**
 * Returns the text form of a puzzle.
 * @param {Puzzle} puzzle
 */
export function formatPuzzle({ logs, unspecified, terms, commits, leader, crashed }) {
  /**
   * @param {string} name
   * @param {number[]} values
   */
  const perNode = (name, values) => values.some(Boolean) && `${name}=${values.map(value => value || '_')}`
  return [
    ...logs.map((log, i) => (unspecified[i] ? '_' : log.map(term => term || '_').join() || '-')),
    perNode('terms', terms),
    perNode('commits', commits),
    leader && `leader=${leader}`,
    crashed.includes(true) && `crashed=${crashed.flatMap((isCrashed, i) => (isCrashed ? i + 1 : []))}`,
  ]
    .filter(Boolean)
    .join(' ')
}

/**
 * Returns what a puzzle gives about a node besides its log, such as "leader, term 3".
 * @param {Puzzle} puzzle
 * @param {number} row
 */
export const describeNodeState = ({ terms, commits, leader, crashed }, row) =>
  [
    leader === row + 1 && 'leader',
    crashed[row] && 'crashed',
    terms[row] && `term ${terms[row]}`,
    commits[row] && `commit index ${commits[row]}`,
  ]
    .filter(Boolean)
    .join(', ')

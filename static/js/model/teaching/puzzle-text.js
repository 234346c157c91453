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
 * Parses comma-separated numbers, where "_" becomes 0.
 * @param {string} list
 */
const parseNumbers = list => list.split(',').map(value => Number(value) || 0)

/**
 * Parses words such as "terms=2,3,_". It returns null if one is malformed or repeats a name.
 * @param {string[]} words
 */
function parseSettings(words) {
  /** @type {Record<string, number[]>} */
  const settings = {}
  for (const word of words) {
    const [, name, values] = SETTING.exec(word) ?? []
    if (!name || name in settings) return null

    // A term that is not given must be written as "_".
    const hasZeroTerm = name === 'terms' && values.split(',').map(Number).includes(0)
    if (hasZeroTerm) return null
    settings[name] = parseNumbers(values)
  }
  return settings
}

/**
 * Returns the puzzle that `text` describes, or null if its syntax is wrong.
 * @param {string} text
 * @returns {Puzzle|null}
 */
export function parsePuzzle(text) {
  const words = text.split(/[\s/]+/).filter(Boolean)
  // The logs without digits are "-", which is empty, and "_", which is not given.
  const logs = words.filter(word => LOG.test(word)).map(word => (/\d/.test(word) ? parseNumbers(word) : []))
  const unspecified = logs.map((_, i) => words[i] === '_')

  // The logs must come first. One that comes later fails to parse as a setting.
  const settings = parseSettings(words.slice(logs.length))
  if (!settings || logs.length === 0) return null

  const { terms = logs.map(() => 0), commits = logs.map(() => 0), leader = [], crashed = [] } = settings
  const coversEveryNode = terms.length === logs.length && commits.length === logs.length
  const namesUnknownNode = [...leader, ...crashed].some(id => id < 1 || id > logs.length)
  if (!coversEveryNode || namesUnknownNode || leader.length > 1) return null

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
 * Returns the text form of a puzzle, such as "1,1,2 1,1 - terms=2,3,_ leader=2".
 * @param {Puzzle} puzzle
 */
export function formatPuzzle({ logs, unspecified, terms, commits, leader, crashed }) {
  // "_" stands for a gap or for something that is not given, and "-" for an empty log.
  const formatNumbers = (/** @type {number[]} */ values) => values.map(value => value || '_').join(',')
  const words = logs.map((log, i) => {
    if (unspecified[i]) return '_'
    return log.length > 0 ? formatNumbers(log) : '-'
  })

  const crashedIds = crashed.flatMap((isCrashed, i) => (isCrashed ? i + 1 : []))
  if (terms.some(Boolean)) words.push(`terms=${formatNumbers(terms)}`)
  if (commits.some(Boolean)) words.push(`commits=${formatNumbers(commits)}`)
  if (leader) words.push(`leader=${leader}`)
  if (crashedIds.length > 0) words.push(`crashed=${formatNumbers(crashedIds)}`)
  return words.join(' ')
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

// Searches, sorts and describes the gradebook. The server computes every score.

import { pluralize } from '../model/text/names.js'
import { formatDeadline, formatMoment } from './deadline.js'

/** @import { Gradebook, GradebookColumn, GradebookRow, Score } from '../net/classes.js' */
/**
 * @typedef {{by: string, descending: boolean}} SortOrder  `by` is 'name', 'schoolId', 'points',
 *   'percent' or a column's ID.
 */

const { compare } = new Intl.Collator('en', { numeric: true })

/**
 * Removes case and accents, so that "jose" finds "José".
 * @param {string} text
 */
const normalize = text => text.normalize('NFD').replace(/\p{M}/gu, '').toLowerCase()

/**
 * Reports whether a score is part of the student's total.
 * @param {Score|null} [score]
 */
export function isCounted(score) {
  if (!score) return false
  return score.status !== 'pending' && score.status !== 'excused'
}

/**
 * Returns the points of a score, or null if they do not count.
 * @param {Score|null} score
 */
const getCountedPoints = score => (score && isCounted(score) ? score.points : null)

/**
 * Returns a student's share of the points possible, or null if nothing counts yet.
 * @param {GradebookRow} row
 */
export const getShare = ({ points, maxPoints }) => (maxPoints ? points / maxPoints : null)

/**
 * Returns the rows whose name or ID contains every word of `query`. A score that does not count sorts below 0
 * points, and ties are sorted by name.
 * @param {Gradebook} book
 * @param {string} query
 * @param {SortOrder} order
 */
export function listRows({ columns, rows }, query, { by, descending }) {
  const words = normalize(query).split(/[\s,]+/)
  const matches = rows.filter(({ name, schoolId = '' }) => {
    const text = normalize(`${name} ${schoolId}`)
    return words.every(word => text.includes(word))
  })

  const notCounted = -1
  const columnIndex = columns.findIndex(({ id }) => id === by)
  const sortValue = (/** @type {GradebookRow} */ row) => {
    if (by === 'points') return row.points
    if (columnIndex >= 0) return getCountedPoints(row.scores[columnIndex]) ?? notCounted
    return getShare(row) ?? notCounted
  }

  const sortsByText = by === 'name' || by === 'schoolId'
  const direction = descending ? -1 : 1
  return matches.sort((a, b) => {
    const difference = sortsByText ? compare(a[by] ?? '', b[by] ?? '') : sortValue(a) - sortValue(b)
    return direction * difference || compare(a.name, b.name)
  })
}

/**
 * Returns the averages of the scores that count in each column, of the totals and of the students' shares. An
 * average of no values is null.
 * @param {Gradebook} book
 */
export function computeAverages({ columns, rows }) {
  const mean = (/** @type {(row: GradebookRow) => number|null} */ of) => {
    const values = rows.flatMap(row => of(row) ?? [])
    return values.length ? values.reduce((sum, value) => sum + value) / values.length : null
  }
  const scores = columns.map((_, i) => mean(row => getCountedPoints(row.scores[i])))
  return { scores, points: mean(row => row.points), share: mean(getShare) }
}

/** @param {number|null} share  1 for 100% */
export const formatPercent = share => (share === null ? '–' : `${Math.round(100 * share)}%`)

/**
 * Counts the students who have finished the assignment `name`. `late` counts those who did some of its work late.
 * @param {Gradebook} book
 * @param {string} name
 */
export function countFinished({ columns, rows }, name) {
  const at = columns.findIndex(column => column.name === name)
  const finished = rows.map(row => row.scores[at]).filter(score => score?.finished)
  return { finished: finished.length, late: finished.filter(score => score?.late).length }
}

/**
 * Removes the code and bold markers from inline Markdown.
 * @param {string} text
 */
export const stripMarkup = text => text.replace(/`|\*\*/g, '')

/**
 * Returns the teacher's adjustment of a score, as the fields of an "adjust" request.
 * @param {Score|null} score
 */
export const getAdjustment = score => ({
  points: score?.status === 'overridden' ? score.points : undefined,
  excused: score?.status === 'excused',
  extension: score?.extension,
})

/**
 * Returns the words that mark a score in the table and in a student's own list.
 * @param {Score|null} [score]
 */
export function listLabels(score) {
  if (!score) return []
  const { status, late, extension } = score
  if (status === 'excused') return ['excused']
  const labels = extension ? ['extended'] : []
  if (status === 'overridden') return ['override', ...labels]
  return late ? ['late', ...labels] : labels
}

/**
 * @param {number} points
 * @param {number} maxPoints
 */
export const formatPoints = (points, maxPoints) => `${points} of ${pluralize(maxPoints, 'point')}`

/**
 * Summarizes a score in a few words, which start in lowercase.
 * @param {GradebookColumn} column
 * @param {Score|null} [score]
 */
export function summarizeScore({ maxPoints }, score) {
  if (score?.status === 'excused') return 'excused'
  return score && isCounted(score) ? formatPoints(score.points, maxPoints) : 'not graded yet'
}

/**
 * Describes a score to the student whom it belongs to.
 * @param {GradebookColumn} column
 * @param {Score|null|undefined} score
 * @param {boolean} isStarted
 */
export function describeOwnScore({ kind, maxPoints }, score, isStarted) {
  const points = formatPoints(score?.points ?? 0, maxPoints)
  switch (score ? score.status : 'pending') {
    case 'excused':
      return 'Does not count'
    case 'missing':
      return `${kind === 'lecture' ? 'No answers' : 'Not submitted'}: ${points}`
    case 'pending':
      return isStarted ? `${points} so far, not counted yet` : 'Not submitted'
    case 'overridden':
    case undefined:
      return points
  }
}

/**
 * Returns the sentences that explain a score, apart from its answers.
 * @param {GradebookColumn} column
 * @param {Score|null} score
 */
export function describeScore(column, score) {
  const lines = [describeStatus(column, score)]
  if (column.kind === 'lecture') {
    lines.push(column.participation ? 'Each answer earns 1 point.' : 'Each correct answer earns 1 point.')
  }
  if (column.lesson) lines.push(describeLesson(score?.lesson))
  if (column.challenge) lines.push(...describeChallenge(score?.submission))
  if (column.deadline) lines.push(`Due ${formatDeadline(column.deadline)}.`)
  if (score?.extension) lines.push(`Extended to ${formatDeadline(score.extension)}.`)
  if (score?.late) lines.push(`The score at the deadline was ${score.onTimePoints}.`)
  return lines.filter(Boolean)
}

/**
 * Tells the teacher how a score counts toward the total. It returns '' for an ordinary score, which has no status.
 * @param {GradebookColumn} column
 * @param {Score|null} score
 */
function describeStatus({ kind, deadline, maxPoints }, score) {
  if (maxPoints === 0) return 'Nothing in this column is worth a point yet.'
  switch (score ? score.status : 'pending') {
    case 'overridden':
      return `Overridden. The computed score is ${score?.computed}.`
    case 'excused':
      return `It does not count toward the total. The computed score is ${score?.computed}.`
    case 'missing':
      return `${kind === 'lecture' ? 'No answers' : 'Not submitted'}, which counts as 0.`
    case 'pending':
      return `It counts when it is finished or ${deadline ? 'due' : 'unassigned'}, and has ${pluralize(score?.points ?? 0, 'point')} so far.`
    case undefined:
      return ''
  }
}

/** @param {Score['lesson']} lesson */
function describeLesson(lesson) {
  if (!lesson) return 'Lesson not started.'
  if (lesson.completed) return `Lesson completed ${formatMoment(lesson.completed)}.`
  return `Lesson: ${lesson.recorded} of ${lesson.exercises} questions and tasks done.`
}

/** @param {Score['submission']} submission */
function describeChallenge(submission) {
  if (!submission) return ['Challenge not submitted.']
  const { solved, actions = 0, stars = 0, time } = submission
  return [
    solved ? `Solved in ${pluralize(actions, 'move')}, which earns ${pluralize(stars, 'star')}.` : 'Not solved.',
    `Submitted ${formatMoment(time)}.`,
  ]
}

/** The longest time, in seconds, for which a gradebook is used. A timer cannot wait for a distant deadline. */
const MAX_VALID_SECONDS = 24 * 60 * 60

/**
 * Returns the milliseconds after which a gradebook must be fetched again, because a deadline has passed.
 * @param {Gradebook} book
 */
export const getLifetime = ({ validFor }) => 1000 * Math.min(validFor || Infinity, MAX_VALID_SECONDS)

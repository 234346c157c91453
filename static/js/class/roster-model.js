// Describes what importing a roster changes, and which students an export leaves out.

import { pluralize } from '../model/text/names.js'

/** @import { Gradebook, RosterChanges, RosterStatus } from '../net/classes.js' */

/**
 * Returns the sentences of a roster's preview, each with the students that it is about.
 * @param {RosterChanges} changes
 */
export function describeChanges({ added = [], matched, unlisted = [], deleted = [], skipped = [] }) {
  const count = (/** @type {number} */ n) => pluralize(n, 'student')
  const changes = [
    { total: added.length, names: added, text: `Adds ${count(added.length)}.` },
    { total: matched, names: [], text: `Matches ${count(matched)} in the gradebook. Their scores are kept.` },
    {
      total: unlisted.length,
      names: unlisted,
      text: `Leaves out ${count(unlisted.length)} in the gradebook. Their scores are kept but not exported.`,
      isWarning: true,
    },
    {
      total: deleted.length,
      names: deleted,
      text: `Drops ${count(deleted.length)} without scores (not joined, or waiting to be admitted).`,
    },
    { total: skipped.length, names: skipped, text: 'Skips Canvas’s test student.' },
  ]
  return changes.filter(({ total }) => total > 0)
}

/**
 * Returns the label beside a row's ID, or ''.
 * @param {RosterStatus} row
 */
export function describeRosterStatus({ exportProblem, unclaimed }) {
  if (exportProblem) {
    return { 'not-on-roster': 'not on roster', 'no-id': 'missing', 'duplicate-id': 'duplicate' }[exportProblem]
  }
  return unclaimed ? 'not joined' : ''
}

/**
 * Returns the students whom the export leaves out, such as "Ada Byron (20001)".
 * @param {Gradebook} book
 */
export const listOmittedStudents = ({ rows }) =>
  rows.filter(row => row.exportProblem).map(({ name, schoolId }) => `${name} (${schoolId ?? 'no ID'})`)

/**
 * Returns how the teacher gets the students whom the export leaves out into the file.
 * @param {boolean} hasRoster
 */
export const describeExportRemedy = hasRoster =>
  hasRoster
    ? 'If an ID is wrong, select the name in the gradebook and merge the student into their row of the roster. If a student has enrolled late, import the current roster. You do not need to remove a student who has dropped the course.'
    : 'To add or correct an ID, select the name in the gradebook and choose “Edit name and ID”.'

/**
 * Returns a warning if the export lacks the points for a question that is still open, or ''.
 * @param {Gradebook} book
 */
export function describeOpenQuestion({ columns }) {
  const lecture = columns.find(({ excluded, questions }) => !excluded && questions?.some(q => q.open && !q.excluded))
  if (!lecture) return ''
  return `The file has no points for the open question in ${lecture.title}. To count it, choose “End question” and export again.`
}

/**
 * Returns a warning if the file for Canvas and Moodle has blanks in place of excused scores, or ''.
 * @param {Gradebook} book
 */
export function describeBlankExcusals({ hasCanvasRoster, columns, rows }) {
  if (hasCanvasRoster) return ''
  const isExported = columns.map(({ excluded, maxPoints }) => !excluded && maxPoints > 0)
  const excused = rows
    .filter(row => !row.exportProblem)
    .flatMap(({ scores }) => scores.filter((score, i) => score?.status === 'excused' && isExported[i]))
  if (excused.length === 0) return ''
  return `The file leaves ${pluralize(excused.length, 'excused score')} blank, because only a Canvas roster allows “EX”. Excuse the work in your course’s gradebook too.`
}

/**
 * Returns a summary such as "30 students, 4 not joined".
 * @param {Gradebook} book
 */
export function describeEnrollment({ rows }) {
  const unclaimed = rows.filter(row => row.unclaimed).length
  return pluralize(rows.length, 'student') + (unclaimed ? `, ${unclaimed} not joined` : '')
}

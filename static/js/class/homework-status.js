// Describes a student's unfinished assignments and submitted work, based on the student's own gradebook.

import { formatMoment } from './deadline.js'

/** @import { Gradebook, Score } from '../net/classes.js' */
/** @import { MembershipState } from './class-membership.js' */

/**
 * @typedef {{name: string, title: string, deadline?: string, score: Score|null}} Homework  `deadline`
 *   includes any extension.
 */
/**
 * @typedef {{state: MembershipState, homework: Homework[], hasDeferredWork?: boolean}} ClassReport  `homework` is as of
 *   the last contact.
 */

/**
 * Lists the assignments that accept work.
 * @param {Gradebook} grades
 * @returns {Homework[]}
 */
export const listHomework = ({ columns, rows }) =>
  columns.flatMap(({ name, title, deadline, unassigned }, i) => {
    const score = rows[0]?.scores[i] ?? null
    return name && !unassigned ? [{ name, title, deadline: score?.extension ?? deadline, score }] : []
  })

/**
 * Returns a deadline in Unix milliseconds. Work without a deadline sorts last.
 * @param {Homework} [homework]
 */
export const getDueTime = homework => (homework?.deadline ? Date.parse(homework.deadline) : Number.MAX_SAFE_INTEGER)

/**
 * Lists the assignments that are neither finished nor excused, earliest deadline first.
 * @param {Homework[]} homework
 */
export const listOwed = homework =>
  homework
    .filter(({ score }) => !score?.finished && score?.status !== 'excused')
    .sort((a, b) => getDueTime(a) - getDueTime(b))

/**
 * Says what is due next in a class.
 * @param {ClassReport} report
 * @param {number} now  in Unix milliseconds
 */
export function describeDueWork({ state, homework, hasDeferredWork }, now) {
  if (state === 'checking') return 'Checking what is due…'
  if (state === 'unreachable' && hasDeferredWork) return 'Your work is saved on this device, but not submitted yet.'
  if (state === 'unreachable') return 'Could not check what is due.'
  if (state === 'waiting') return 'Waiting for approval.'
  if (state === 'refused') return 'You have no access to this class now.'
  if (state === 'unclaimed') return 'Your work is not submitted yet.'
  const [next] = listOwed(homework)
  if (!next) return 'Nothing is due.'
  if (!next.deadline) return `To do: ${next.title}`
  return `${getDueTime(next) < now ? 'Was due' : 'Due'} ${formatMoment(next.deadline)}: ${next.title}`
}

/**
 * Says whether a class has recorded the work on a scenario, and what to do if it has not.
 * @param {ClassReport} report
 * @param {{name: string, classTitle: string, rejection?: string, isDeferred?: boolean}} work  `rejection` is the
 *   class's reason for rejecting it. `isDeferred` says that the class was reached, but temporarily could not accept it.
 * @returns {{text: string, isSubmitted?: boolean, link?: string}} `link` labels a link to the assignment in the class.
 */
export function describeSubmission({ state, homework }, { name, classTitle, rejection, isDeferred }) {
  const title = `“${classTitle}”`
  const isRetrying = state === 'checking' || state === 'unreachable'
  if (isDeferred && isRetrying) {
    return { text: `Saved on this device, but ${title} has not accepted it yet. This page keeps trying.` }
  }
  if (state === 'checking') return { text: `Checking with ${title}…` }
  if (state === 'refused') {
    return { text: `Not submitted, because you have no access to ${title} now.`, link: 'Open the class' }
  }
  if (state === 'waiting') {
    return {
      text: `Not submitted yet, because ${title} has not approved you. Your work is saved on this device. Open Raftplay here again after the approval.`,
    }
  }
  if (state === 'unclaimed') return { text: `Not submitted to ${title} until you say whether the saved work is yours.` }
  if (state === 'unreachable') {
    return {
      text: `Cannot reach ${title}. Your work is saved on this device, and will be sent when you open Raftplay online.`,
    }
  }

  // The class has answered, so its record decides.
  const assigned = homework.find(other => other.name === name)
  if (!assigned) return { text: `${title} has no graded assignment for this yet. Your work is saved on this device.` }
  if (rejection) return { text: `${title} rejected this work. ${rejection}`, link: 'Do it in the class' }
  return describeRecordedWork(assigned.score, title)
}

/**
 * Says how much of an assignment a class has recorded.
 * @param {Score|null} score
 * @param {string} title  the class's title in quotation marks
 */
function describeRecordedWork(score, title) {
  const { finished, late, lesson, submission } = score ?? {}
  if (finished) {
    const best = submission ? ` Your best is ${submission.stars ?? 0} of 3 stars.` : ''
    return { text: `Submitted ${late ? 'late ' : ''}to ${title}.${best}`, isSubmitted: true }
  }
  if (lesson?.completed) {
    return { text: `${title} has recorded the lesson. Solve the challenge to finish the assignment.` }
  }
  const recorded = lesson ? ` Questions and tasks recorded: ${lesson.recorded} of ${lesson.exercises}.` : ''
  return { text: `Your assignment in ${title} is not finished.${recorded}`, link: 'Finish it in the class' }
}

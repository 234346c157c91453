// Computes and describes a student's progress in an assignment, from the class's record and the work that is not sent
// yet. A lesson's questions and tasks are its exercises.

import { PASS_MARK } from '../model/teaching/course.js'

/** @import { ScenarioProgress } from '../app/teaching/progress.js' */
/** @import { Assignment, CurrentStudent, Submission } from '../net/classes.js' */

/**
 * @typedef {object} AssignmentStatus
 * @property {('open'|'pending'|'recorded')[]} exercises  The state of each exercise. It is empty if there is no lesson.
 * @property {'none'|'open'|'attempted'|'solved'} challenge  What the class has recorded, or 'none' if
 *   there is no challenge.
 * @property {number} stars  The stars of the best recorded solution.
 * @property {boolean} hasPendingSolution  Whether a better solution to the challenge is waiting to be sent.
 * @property {boolean} isPending  Whether any work is waiting to be sent.
 */

/**
 * Compares the class's record of an assignment with the work in this browser. Work that the class lacks is pending.
 * @param {Assignment} assignment
 * @param {Pick<CurrentStudent, 'lessons'|'submissions'>|undefined} student
 * @param {ScenarioProgress} [work]  The student's saved progress in the assignment.
 * @returns {AssignmentStatus}
 */
export function computeStatus({ name, exercises, challenge }, student, work = {}) {
  const { completed, recorded = [] } = student?.lessons?.find(lesson => lesson.name === name) ?? {}
  const states = Array.from({ length: exercises }, (_, i) => {
    const number = i + 1
    if (completed || recorded.includes(number)) return 'recorded'
    return work.exercises?.includes(number) ? 'pending' : 'open'
  })

  const best = student?.submissions?.find(submission => submission.challenge === name)
  const result = best?.solved ? 'solved' : 'attempted'
  const challengeState = best ? result : 'open'
  const hasPendingSolution = Boolean(challenge && work.solution && improvesOn(best, work.stars))

  return {
    exercises: states,
    challenge: challenge ? challengeState : 'none',
    stars: best?.stars ?? 0,
    hasPendingSolution,
    isPending: hasPendingSolution || states.includes('pending'),
  }
}

/**
 * Reports whether a solution with `stars` beats the class's record.
 * @param {Submission} [best]
 */
const improvesOn = (best, stars = 0) => !best?.solved || stars > (best.stars ?? 0)

/** @param {AssignmentStatus} status */
const isChallengeUnsolved = ({ challenge }) => challenge === 'open' || challenge === 'attempted'

/**
 * Reports whether the student has nothing left to do, although some work may not be sent yet.
 * @param {AssignmentStatus} status
 */
export function isFinished(status) {
  if (status.exercises.includes('open')) return false
  return status.hasPendingSolution || !isChallengeUnsolved(status)
}

/**
 * Lists the parts that the student still has to do, as short phrases.
 * @param {AssignmentStatus} status
 */
export function listRemainingWork(status) {
  return [
    ...(status.exercises.includes('open') ? ['lesson not complete'] : []),
    ...(isChallengeUnsolved(status) && !status.hasPendingSolution ? ['challenge not solved'] : []),
  ]
}

/**
 * Returns the text of the bar below an assignment. `isSubmitted` is true only if the class has recorded every part.
 * @param {AssignmentStatus} status
 * @param {{isOnline: boolean, isLate: boolean, isTest?: boolean, isDeferred?: boolean}} context  `isDeferred` says
 *   that the latest attempt to send the work failed, and will be repeated.
 * @returns {{text: string, isSubmitted?: boolean}}
 */
export function describeStatus(status, { isOnline, isLate, isTest, isDeferred }) {
  const { exercises, challenge, stars, isPending } = status
  if (isPending && !isOnline) return { text: 'Saved on this device. It will be sent when you are back online.' }
  if (isPending && isDeferred) {
    return { text: 'Saved on this device, but the server has not accepted it yet. This page keeps trying.' }
  }

  if (exercises.includes('open')) {
    if (isTest) {
      return { text: `The test is submitted when you finish it with at least ${PASS_MARK} correct first answers.` }
    }
    const recorded = exercises.filter(state => state === 'recorded').length
    const note = challenge === 'solved' ? 'The challenge is solved.' : 'Wrong answers count too.'
    return { text: `Questions and tasks recorded: ${recorded} of ${exercises.length}. ${note}` }
  }

  if (isPending) return { text: 'Submitting…' }
  if (isChallengeUnsolved(status)) return { text: describeUnsolvedChallenge(status) }
  const result = challenge === 'solved' ? `Your best is ${stars} of 3 stars.` : 'The lesson is complete.'
  return { text: `${isLate ? 'Submitted late' : 'Submitted'}. ${result}`, isSubmitted: true }
}

/** @param {AssignmentStatus} status */
function describeUnsolvedChallenge({ exercises, challenge }) {
  if (challenge === 'attempted') return 'Your attempt is recorded, but the challenge is not solved yet.'
  if (exercises.length > 0) return 'Lesson recorded. Solve the challenge to finish the assignment.'
  return 'Solve it to submit it automatically.'
}

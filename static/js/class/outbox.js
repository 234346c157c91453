// Sends the work that waits in a class's outbox, which is stored in localStorage and shared by all tabs.

import { loadClassKeys } from '../app/teaching/class-keys.js'
import { ApiError, createShareLink, isTransientError } from '../net/api.js'
import { RequestRejectedError } from '../net/live.js'

/** @import { Attempt, DoneExercise } from '../app/teaching/class-keys.js' */

/** The delay, in milliseconds, before a submission that failed for a temporary reason is sent again. */
export const RETRY_DELAY_MS = 3000

/** Reports whether a failed request may succeed later. @param {unknown} error */
export const isTemporary = error =>
  error instanceof ApiError
    ? isTransientError(error)
    : error instanceof RequestRejectedError &&
      ['offline', 'rate-limited', 'internal', 'limit-reached'].includes(error.code)

/** Returns the work that a class has not confirmed, oldest first. @param {string} code */
export const loadOutbox = code => loadClassKeys(code)?.outbox ?? []

/** Returns a class's outbox without `items`. @param {string} code @param {...(Attempt|DoneExercise)} items */
export const loadOutboxWithout = (code, ...items) =>
  loadOutbox(code).filter(other => items.every(item => JSON.stringify(other) !== JSON.stringify(item)))

/** Returns the name of the assignment that an item belongs to. @param {Attempt|DoneExercise} item */
export const getAssignmentName = item => ('challenge' in item ? item.challenge : item.name)

/** Returns the items of an outbox that one request submits along with `item`. @param {Attempt|DoneExercise} item @param {(Attempt|DoneExercise)[]} outbox */
export const listCompanions = (item, outbox) =>
  'challenge' in item ? [] : outbox.flatMap(other => ('name' in other && other.name === item.name ? [other] : []))

/**
 * Returns the request of the class protocol that submits an item.
 * @param {Attempt|DoneExercise} item @param {DoneExercise[]} [companions]  Other exercises of the same lesson.
 */
export async function buildSubmission(item, companions = []) {
  if (!('challenge' in item))
    return { do: 'lesson-progress', name: item.name, exercises: [item, ...companions].map(({ exercise }) => exercise) }
  const { challenge, session, key, branch, cursor } = item
  const { link } = await createShareLink(session, key, { branch, cursor, short: false })
  return { do: 'submit', challenge, link }
}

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

/** Returns a class's outbox without `item`. @param {string} code @param {Attempt|DoneExercise} item */
export const loadOutboxWithout = (code, item) =>
  loadOutbox(code).filter(other => JSON.stringify(other) !== JSON.stringify(item))

/** Returns the name of the assignment that an item belongs to. @param {Attempt|DoneExercise} item */
export const getAssignmentName = item => ('challenge' in item ? item.challenge : item.name)

/** Returns the request of the class protocol that submits an item. @param {Attempt|DoneExercise} item */
export async function buildSubmission(item) {
  if (!('challenge' in item)) return { do: 'lesson-progress', name: item.name, exercises: [item.exercise] }
  const { challenge, session, key, branch, cursor } = item
  const { link } = await createShareLink(session, key, { branch, cursor, short: false })
  return { do: 'submit', challenge, link }
}

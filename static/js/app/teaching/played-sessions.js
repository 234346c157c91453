// Remembers the sessions in which the user has played a challenge. The server can apply a winning move whose reply
// never arrives, and the next page must be able to tell that solution from a classmate's.

import { loadJSON, saveItem } from '../settings/prefs.js'
import { loadProgressEpoch } from './progress.js'

const STORAGE_KEY = 'raftplay.played-sessions'
/** The maximum number of sessions to remember. The oldest are dropped first. */
const MAX_SESSIONS = 50

/**
 * The key includes the epoch, so that the browser's next user does not inherit a session.
 * @param {string} session
 */
const formatSessionKey = session => `${loadProgressEpoch()}/${session}`

/**
 * Returns the solved branches that need no recording in each session, oldest session first.
 * @returns {Record<string, number[]>}
 */
const loadPlayedSessions = () => loadJSON(STORAGE_KEY) ?? {}

/**
 * Returns the IDs of a session's solved branches that need no recording, or undefined if the user has not played in
 * that session.
 * @param {string} session
 * @returns {number[]|undefined}
 */
export const loadHandledSolutions = session => loadPlayedSessions()[formatSessionKey(session)]

/**
 * Records that the user has played in a session.
 * @param {string} session
 * @param {Set<number>} handledSolutions  The IDs of the solved branches that need no recording.
 */
export function markPlayed(session, handledSolutions) {
  const played = { ...loadPlayedSessions(), [formatSessionKey(session)]: [...handledSolutions] }
  saveItem(STORAGE_KEY, JSON.stringify(Object.fromEntries(Object.entries(played).slice(-MAX_SESSIONS))))
}

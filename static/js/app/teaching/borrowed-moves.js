// Remembers the moves in a challenge that the user did not make, such as those of a classmate's link. They are kept in
// localStorage, because a session outlives the page that opened the link.

import { loadJSON, saveItem } from '../settings/prefs.js'

/** @import { BranchInfo } from '../../net/wire.js' */
/** @import { View } from '../store.js' */

const STORAGE_KEY = 'raftplay.borrowed-moves'
/** The maximum number of branches to remember. The oldest are dropped first. */
const MAX_BRANCHES = 200

/**
 * @param {string} session
 * @param {number} branch
 */
const formatBranchKey = (session, branch) => `${session}/${branch}`

/**
 * Returns the last borrowed event of each branch, oldest branch first.
 * @returns {Record<string, number>}
 */
const loadBorrowed = () => loadJSON(STORAGE_KEY) ?? {}

/**
 * Records that the user did not make the moves that a branch has so far.
 * @param {string} session
 * @param {Pick<BranchInfo, 'id'|'length'>} info
 */
export function markBorrowed(session, { id, length }) {
  const borrowed = loadBorrowed()
  const key = formatBranchKey(session, id)
  if (borrowed[key] === length) return
  const entries = Object.entries({ ...borrowed, [key]: length }).slice(-MAX_BRANCHES)
  saveItem(STORAGE_KEY, JSON.stringify(Object.fromEntries(entries)))
}

/**
 * Reports whether an event of the displayed branch is borrowed. The branch may have inherited it from an ancestor.
 * @param {View} view
 * @param {number} event
 */
export function isBorrowed({ session, branches, branch }, event) {
  let origin = branches?.info(branch)
  while (origin && event <= origin.forkPoint) origin = branches?.info(origin.parent)
  if (!origin) return false
  return event <= (loadBorrowed()[formatBranchKey(session, origin.id)] ?? 0)
}

/**
 * Determines why a node's commit index changed. Only a leader commits an entry; any other node learns of the commit.
 */
import { changedValue } from '../journal/state.js'
import { LEADER } from '../journal/types.js'

/** @import { Event } from '../journal/types.js' */

/**
 * Matches the kinds of event that load or overwrite a node's state, so that its changes are not the node's decisions.
 */
const RESET_KINDS = /^(start|add-node|crash|fault|restart|wipe|edit)$/

/**
 * Reports whether an event's state changes come from the disk or the user instead of the protocol.
 * @param {Event} event
 */
export const resetsState = event => RESET_KINDS.test(event.kind)

/**
 * @param {Event} event
 * @param {{role: number, commitIndex: number}} before  The event's node before the event.
 * @returns {'commits' | 'learns' | ''} how the node's commit index advanced, or '' if the protocol did not advance it
 */
export function classifyCommit(event, before) {
  if ((changedValue(event, 'commitIndex') ?? 0) <= before.commitIndex) return ''
  // Check the notes first, because a leader can step down in the event in which it commits. The role is the fallback
  // for other implementations, which record no notes.
  if (event.notes?.some(([name]) => name.startsWith('committed'))) return 'commits'
  if (resetsState(event)) return ''
  if (event.notes?.some(([name]) => name === 'commit-learned' || name.startsWith('snapshot-log'))) return 'learns'
  const leadsSameTerm = before.role === LEADER && changedValue(event, 'term') === undefined
  return leadsSameTerm || changedValue(event, 'role') === LEADER ? 'commits' : 'learns'
}

// Decides when a caption stops describing the picture. A caption is written in the present tense, so a later event can
// make it false: a candidate that "now has 2 of 5" votes may have won, and a new leader may have crashed.

import { findOwnSplitVote, findSplitVote } from '../history/split-votes.js'
import { hasNote } from '../journal/notes.js'
import { changedValue } from '../journal/state.js'
import { isClient } from '../journal/types.js'

/** @import { Journal } from '../journal/journal.js' */
/** @import { Field } from '../schema/schema.js' */
/** @import { Event } from '../journal/types.js' */

/**
 * The fields that any caption about a node may state or rely on.
 * @type {Field[]}
 */
const STATUS_FIELDS = ['role', 'term', 'votedFor', 'up', 'paused', 'logTruncatedTo']

/**
 * The fields that the caption of an election or a commit does not depend on, but other captions may.
 * @type {Field[]}
 */
const PROGRESS_FIELDS = ['leader', 'granted', 'commitIndex', 'snapshotIndex', 'voters', 'oldVoters', 'learners']

/**
 * @param {Event} event
 * @param {Field[]} fields
 */
const changesAny = (event, fields) => fields.some(field => changedValue(event, field) !== undefined)

/**
 * Reports whether a leader wins an election or commits an entry.
 * @param {Event} event
 */
export const reachesQuorum = event => Boolean(event.notes?.some(([name]) => /^(elected|committed)/.test(name)))

/**
 * Reports whether a later event may make the caption of an earlier event false.
 * @param {Event} later
 * @param {Event} captioned
 * @param {Journal} journal
 * @returns {boolean}
 */
export function outdatesCaption(later, captioned, journal) {
  if (captioned.kind === 'section') return false
  if (endsSplitVote(later, captioned, journal)) return true

  // These captions are about the network, the whole cluster or a message, and not about one node.
  if (captioned.kind === 'network') return Boolean(later.links)
  if (captioned.kind === 'start') return later.kind !== 'start' && changesAny(later, STATUS_FIELDS)
  if (captioned.kind === 'delay' || captioned.kind === 'hold-at-link') return later.messageId === captioned.messageId

  if (!captioned.node || isClient(captioned.node)) return false
  if (later.node === captioned.node) return outdatesOwnCaption(later, captioned)

  // The caption of a delivery may also rely on the sender's status, unless it is about a win or a commit.
  const isAtSender =
    captioned.kind === 'handle' && later.node === journal.message(captioned.messageId ?? 0).message.from
  return isAtSender && !reachesQuorum(captioned) && changesAny(later, STATUS_FIELDS)
}

/**
 * Reports whether the split vote that a caption mentions is over.
 * @param {Event} later
 * @param {Event} captioned
 * @param {Journal} journal
 */
export function endsSplitVote(later, captioned, journal) {
  const split = (later.changes || later.links) && findOwnSplitVote(captioned, journal)
  return Boolean(split) && findSplitVote(journal, later.seq) !== split
}

/**
 * Like `outdatesCaption`, for two events at the same node.
 * @param {Event} later
 * @param {Event} captioned
 */
function outdatesOwnCaption(later, captioned) {
  if (changesAny(later, STATUS_FIELDS)) return true
  if (hasNote(captioned, 'awaiting-flush') && later.kind === 'flush') return true
  if (reachesQuorum(captioned)) return false
  if (hasNote(captioned, 'matched') && changesAny(later, ['matchIndex'])) return true
  return Boolean(later.entries) || changesAny(later, PROGRESS_FIELDS)
}

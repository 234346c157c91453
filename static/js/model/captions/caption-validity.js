// Decides when a caption stops describing the picture. A caption is written in the present tense, so a later event can
// make it false: a candidate that "now has 2 of 5" votes may have won, and a new leader may have crashed.

import { findOwnSplitVote, findSplitVote } from '../history/split-votes.js'
import { changedValue } from '../journal/state.js'
import { isClient } from '../journal/types.js'

/** @import { Journal } from '../journal/journal.js' */
/** @import { Field } from '../schema/schema.js' */
/** @import { Event } from '../journal/types.js' */

/** The fields that any caption about a node may state or rely on. @type {Field[]} */
const STATUS_FIELDS = ['role', 'term', 'vote', 'up', 'paused', 'last']

/** The fields that the caption of an election or a commit does not depend on, but other captions may. @type {Field[]} */
const PROGRESS_FIELDS = ['leader', 'granted', 'commit', 'snapshot', 'voters', 'oldVoters', 'learners']

/** @param {Event} e @param {Field[]} fields */
const changesAny = (e, fields) => fields.some(field => changedValue(e, field) !== undefined)

/** @param {Event} e @param {string} name */
const hasNote = (e, name) => Boolean(e.why?.some(note => note[0] === name))

/** Reports whether a leader wins an election or commits an entry. @param {Event} e */
export const reachesQuorum = e => Boolean(e.why?.some(([name]) => /^(elected|committed)/.test(name)))

/**
 * Reports whether a later event may make the caption of an earlier event false.
 * @param {Event} later
 * @param {Event} captioned
 * @param {Journal} journal
 * @returns {boolean}
 */
export function outdatesCaption(later, captioned, journal) {
  if (captioned.k === 'section') return false
  if (endsSplitVote(later, captioned, journal)) return true
  if (captioned.k === 'network') return Boolean(later.net)
  if (captioned.k === 'start') return later.k !== 'start' && changesAny(later, STATUS_FIELDS)
  if (captioned.k === 'delay' || captioned.k === 'park') return later.m === captioned.m
  if (!captioned.at || isClient(captioned.at)) return false
  if (later.at === captioned.at) return outdatesOwnCaption(later, captioned)
  const isAtSender = captioned.k === 'handle' && later.at === journal.message(captioned.m ?? 0).message.f
  return isAtSender && !reachesQuorum(captioned) && changesAny(later, STATUS_FIELDS)
}

/** Reports whether the split vote that a caption mentions is over. @param {Event} later @param {Event} captioned @param {Journal} journal */
export function endsSplitVote(later, captioned, journal) {
  const split = later.c && findOwnSplitVote(captioned, journal)
  return Boolean(split) && findSplitVote(journal, later.n) !== split
}

/** Like `outdatesCaption`, for two events at the same node. @param {Event} later @param {Event} captioned */
function outdatesOwnCaption(later, captioned) {
  if (changesAny(later, STATUS_FIELDS)) return true
  if (hasNote(captioned, 'awaiting-flush') && later.k === 'flush') return true
  if (reachesQuorum(captioned)) return false
  if (hasNote(captioned, 'matched') && changesAny(later, ['match'])) return true
  return Boolean(later.log) || changesAny(later, PROGRESS_FIELDS)
}

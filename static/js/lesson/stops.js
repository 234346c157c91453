// Divides the events of a player's step into stops. One press of Next plays through the routine stops, and waits at the
// next one that shows an idea.

import { isKeyNote } from '../model/captions/caption-templates.js'
import { endsSplitVote, outdatesCaption } from '../model/captions/caption-validity.js'
import {
  buildCaption,
  captionAt,
  captionOf,
  describeDecision,
  findPrimaryNoteName,
  getCaptionIndex,
  leaderStepsDown,
} from '../model/captions/captions.js'
import { deviationTexts } from '../model/text/format.js'
import { isHidden } from '../model/teaching/hidden.js'
import { captionKeyMoment } from '../model/key-moments/key-moment-captions.js'
import { holdsClientMessage, isFault, listKeyMoments } from '../model/key-moments/key-moments.js'
import { electionTallies } from '../model/quorum/majorities.js'
import { formatList, nodeName } from '../model/text/names.js'
import { isClient } from '../model/journal/types.js'

/** @import { Branch } from '../app/session/branches.js' */
/** @import { Journal } from '../model/journal/journal.js' */
/** @import { Event } from '../model/journal/types.js' */
/** @import { KeyMoment } from '../model/key-moments/key-moments.js' */

/**
 * @typedef {object} Stop
 * @property {number} seq  The event at which the cursor rests.
 * @property {KeyMoment[]} moments  The key moments that the stop shows.
 * @property {number} event  The event that the caption describes if there are no moments, or 0 for the latest caption.
 * @property {boolean} [isIdea]  Whether the player waits at the stop even if others follow.
 * @property {Stop[]} [passed]  The routine stops that the player passes on its way to this one.
 */
/** @typedef {Pick<Branch, 'journal'|'landmarks'>} Run */

/** Matches the notes of the decisions that an election or a commit consists of. */
const ROUTINE_NOTES = /^(election-started|forced-election|forced-pre-vote|pre-vote-|vote-|already-voted|committed)/

/**
 * The kinds of key moments at which the player waits, because they are unusual and the script does
 * not cause them directly.
 */
const SURPRISES = new Set(['defeat', 'split', 'deletion', 'snapshot'])

/** The kinds of events that only move or remove a message. */
const TRANSPORT_KINDS = new Set(['send', 'lose', 'drop', 'hold-at-link'])

/**
 * Reports whether a key event shows a decision that no key moment covers, such as deleting entries or serving a read.
 * @param {Event} event
 * @param {Journal} journal
 */
function isNotableDecision(event, journal) {
  if (deviationTexts(event).length > 0 || leaderStepsDown(event, journal)) return true
  const name = findPrimaryNoteName(event)
  if (!name) return event.kind === 'network' && !event.links
  if (!isKeyNote(name) || ROUTINE_NOTES.test(name)) return false
  return describeDecision(event, journal) !== '' // It is empty if the decision is about a hidden concept.
}

/**
 * Lists the stops for the events after `from` through `to`. Each key moment and each notable decision has one, and the
 * last stop is at `to`. A `deliver` step also has a stop if the events follow a question or contain no fault. In those
 * cases, the delivery is what the author wants to show.
 * @param {Run} run
 * @param {{from: number, to: number, followsQuestion?: boolean}} range
 * @returns {Stop[]}
 */
export function listStops(run, { from, to, followsQuestion = false }) {
  const { journal } = run
  const stops = listAnchors(run, from, to, followsQuestion)
  for (const [i, stop] of stops.entries()) finishAction(run, stop, stops[i + 1]?.seq ?? Infinity, to)

  const last = stops.at(-1)
  // The remaining events get a stop of their own if they need one. Otherwise the last stop extends over them.
  const rest = journal.events(last?.seq ?? from, to).filter(event => event.kind !== 'section')
  const needsFinalStop = rest.some(event => !last || needsOwnStop(event, last, journal))
  if (needsFinalStop) stops.push({ seq: to, moments: [], event: 0 })
  else if (last) last.seq = to

  markIdeas(journal, stops)
  return stops
}

/**
 * Makes the player wait at the stops with a surprise. If consecutive stops have the same kind of key moment or the same
 * caption, the player does not wait at the earlier one.
 * @param {Journal} journal
 * @param {Stop[]} stops
 */
function markIdeas(journal, stops) {
  for (const [i, stop] of stops.entries()) {
    const next = stops[i + 1]
    const repeats = (/** @type {string} */ kind) => next?.moments.some(moment => moment.kind === kind)
    stop.isIdea ||= stop.moments.some(({ kind }) => SURPRISES.has(kind) && !repeats(kind))
    if (stop.isIdea && next) stop.isIdea = !haveSameCaption(journal, stop, next)
  }
}

/**
 * Reports whether two stops say the same, apart from the names of nodes other than the subject.
 * @param {Journal} journal
 * @param {Stop} a
 * @param {Stop} b
 */
function haveSameCaption(journal, a, b) {
  const [first, second] = [a, b].map(stop => captionStop(journal, stop).replace(/ N-\d+/g, ''))
  return first === second
}

/**
 * Returns the stops at which the player waits, which are the ideas and the last stop.
 * @param {Stop[]} stops
 * @returns {Stop[]}
 */
export function mergeRoutineStops(stops) {
  let start = 0
  return stops.flatMap((stop, i) => {
    if (!stop.isIdea && i < stops.length - 1) return []
    const passed = stops.slice(start, i)
    start = i + 1
    return { ...stop, passed }
  })
}

/**
 * Reports whether an event after the last stop is too important to play as part of it.
 * @param {Event} event
 * @param {Stop} last
 * @param {Journal} journal
 */
function needsOwnStop(event, last, journal) {
  if (outdatesStop(event, last, journal)) return true
  if (event.move) return event.entries !== undefined && event.action !== journal.event(last.seq).action
  return !TRANSPORT_KINDS.has(event.kind) && buildCaption(event, journal) !== null
}

/**
 * Lists the notable decisions among key events, without those that repeat the caption of the one before.
 * @param {Event[]} keyEvents
 * @param {Journal} journal
 */
function listDistinctDecisions(keyEvents, journal) {
  const decisions = keyEvents.filter(event => isNotableDecision(event, journal))
  const texts = decisions.map(event => captionOf(journal, event.seq)?.text)
  return decisions.filter((_, i) => texts[i] !== texts[i - 1])
}

/**
 * Reports whether a leader steps down during an election that one of `moments` shows to be won.
 * @param {Event} event
 * @param {KeyMoment[]} moments
 * @param {Journal} journal
 */
const yieldsToWinner = (event, moments, journal) =>
  leaderStepsDown(event, journal) &&
  moments.some(({ kind, first, seq }) => kind === 'win' && first < event.seq && event.seq < seq)

/**
 * Returns a stop at the end of each step that has something to show: a key moment, a notable decision, a response to a
 * client or a single delivery. A step with several of these has one stop, whose `event` is the first in that order.
 * @param {Run} run
 * @param {number} from  The event after which the steps begin.
 * @param {number} to
 * @param {boolean} followsQuestion  Whether the events are the outcome of a question.
 */
function listAnchors({ journal, landmarks }, from, to, followsQuestion) {
  /** @type {Map<number, Stop>} */
  const stops = new Map()
  const ensureStop = (/** @type {number} */ event) => {
    const seq = Math.min(landmarks.nextStepBoundary(event - 1), to)
    const stop = stops.get(seq) ?? { seq, moments: [], event }
    stops.set(seq, stop)
    return stop
  }

  const moments = listKeyMoments(journal, to, { after: from })
  for (const moment of moments) ensureStop(moment.seq).moments.push(moment)

  const keyEvents = getCaptionIndex(journal)
    .keyEvents.filter(seq => seq > from && seq <= to)
    .map(seq => journal.event(seq))
  for (const event of listDistinctDecisions(keyEvents, journal)) {
    const stop = ensureStop(event.seq)
    // A leader that steps down during a successful election, or that crashes, does only what the key moment implies.
    const isRoutine = stop.moments.length > 0 || yieldsToWinner(event, moments, journal)
    stop.isIdea ||= !isRoutine || deviationTexts(event).length > 0
  }

  const responses = keyEvents.filter(event => isClient(event.node ?? 0))
  for (const { seq, action } of responses) {
    const actionHasStop = [...stops.keys()].some(other => other < seq && journal.event(other).action === action)
    if (actionHasStop) continue
    const stop = ensureStop(seq)
    stop.isIdea ||= followsQuestion
  }

  // After a question, or without a fault, a delivery is what the author wants to show.
  if (followsQuestion || !moments.some(isFault)) {
    const deliveries = journal.events(from, to).filter(event => isSingleDelivery(event, journal))
    for (const { seq } of deliveries) ensureStop(seq)
  }

  const sorted = [...stops.values()].sort((a, b) => a.seq - b.seq)
  // The first decision answers the question.
  if (followsQuestion && sorted[0]?.moments.length === 0) sorted[0].isIdea = true
  return sorted
}

/**
 * Reports whether an action does nothing but deliver a message.
 * @param {Event} event
 * @param {Journal} journal
 */
const isSingleDelivery = (event, journal) =>
  event.kind === 'handle' && !event.move && journal.event(event.seq - 1).action !== event.action

/**
 * Moves a stop to the end of its action, so that it includes the remaining deliveries, unless the next stop is among
 * them or they make its caption false.
 * @param {Run} run
 * @param {Stop} stop
 * @param {number} next  The event of the next stop.
 * @param {number} to
 */
function finishAction({ journal }, stop, next, to) {
  const { action } = journal.event(stop.seq)
  let end = stop.seq
  while (end < to && journal.event(end + 1).action === action) {
    end++
    if (end >= next || outdatesStop(journal.event(end), stop, journal)) return
  }
  stop.seq = end
}

/**
 * Reports whether a later event may make a stop's caption false.
 * @param {Event} later
 * @param {Stop} stop
 * @param {Journal} journal
 */
function outdatesStop(later, { moments, event }, journal) {
  if (moments.length === 0) return outdatesCaption(later, journal.event(event), journal)
  return moments.some(({ kind, node, seq }) => {
    if (kind === 'split') return endsSplitVote(later, journal.event(seq), journal)
    if (kind === 'defeat') return later.node === node && later.changes !== undefined
    return kind !== 'loss' && outdatesCaption(later, journal.event(seq), journal)
  })
}

/**
 * Returns a sentence to append to the caption of event `seq`, or ''. The caption of a win counts the votes that decided
 * it, but the picture at `cursor` marks every voter, so the sentence names the others.
 * @param {Journal} journal
 * @param {number} seq
 * @param {number} cursor
 */
function describeExtraVotes(journal, seq, cursor) {
  const event = journal.event(seq)
  const isWin = findPrimaryNoteName(event) === 'elected'
  if (!isWin || isHidden('roles')) return ''

  const { term } = journal.at(seq).nodes[event.node ?? 0]
  const counted = electionTallies(journal, seq).flatMap(({ voters }) => voters.filter(({ status }) => status === 'yes'))
  const extra = journal
    .at(cursor)
    .nodes.filter(node => node.term === term && node.votedFor === event.node && node.id !== event.node)
    .filter(node => counted.every(({ id }) => id !== node.id))

  if (extra.length === 0) return ''
  const names = formatList(extra.map(({ id }) => nodeName(id)))
  return ` It did not need the extra ${extra.length > 1 ? 'votes' : 'vote'} from ${names}.`
}

/**
 * Returns the caption of a stop, which describes its key moments, or else its event, or else the latest event.
 * @param {Journal} journal
 * @param {Stop} stop
 * @returns {string}
 */
export function captionStop(journal, { seq, moments, event }) {
  const captions = moments.map(
    moment => captionKeyMoment(journal, moment) + describeExtraVotes(journal, moment.seq, seq),
  )
  // The caption of a crash that completes a split vote already includes the caption of the split vote.
  const distinct = captions.filter((text, i) => !captions.slice(0, i).some(earlier => earlier.includes(text)))
  if (distinct.length > 0) return distinct.join(' ')
  return event ? (captionOf(journal, event)?.text ?? '') : findPlayerCaption(journal, seq)
}

/**
 * Returns the latest caption at `cursor`. It skips the start of a section, which the player's heading already names,
 * and the delay that keeps a client's request or its response in flight.
 * @param {Journal} journal
 * @param {number} cursor
 * @param {boolean} [describesRoutine]
 */
export function findPlayerCaption(journal, cursor, describesRoutine) {
  const isSkipped = (/** @type {Event} */ event) => event.kind === 'section' || holdsClientMessage(event, journal)
  let caption = captionAt(journal, Math.min(cursor, journal.length), describesRoutine)
  while (caption && isSkipped(journal.event(caption.seq))) {
    caption = captionAt(journal, caption.seq - 1, describesRoutine)
  }
  return caption ? caption.text + describeExtraVotes(journal, caption.seq, Math.min(cursor, journal.length)) : ''
}

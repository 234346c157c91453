// Says what a node does with a message that a what-if delays or delivers, or would have done with one that it drops.

import { changesState } from '../history/changes.js'
import { changedValue } from '../journal/state.js'
import { LEADER, isClient } from '../journal/types.js'
import { isUnknownField } from '../messages/message-format.js'
import { deviationTexts, formatClock, isReply } from '../text/format.js'
import { nodeName } from '../text/names.js'
import { nameInSentence } from '../text/subject-text.js'

/** @import { Event } from '../journal/types.js' */
/** @import { Message } from '../schema/schema.js' */
/** @import { RunSummary } from './run-summary.js' */
/** @import { Sentence, WhatIf } from './verdict.js' */

/** Why a node rejects or ignores a message, by the note that it records. @type {Record<string, string>} */
const REFUSALS = {
  'already-voted': 'it has already voted in this term',
  'vote-log-behind': 'the candidate’s log is behind its own',
  'pre-vote-log-behind': 'the candidate’s log is behind its own',
  'pre-vote-stale-term': 'it has already reached the proposed term',
  'pre-vote-leader-active': 'it still has a leader',
  'vote-leader-active': 'it still has a leader',
  'pre-vote-to-leader': 'it is the leader',
  'vote-request-to-leader': 'it is the leader',
  'pre-vote-late': 'its pre-vote is over',
  'vote-late': 'it is no longer a candidate',
  'reply-late': 'it is not the leader',
  redirected: 'it is not the leader',
  'no-leader': 'it is not the leader',
  'rejection-stale': 'the rejection is out of date',
}

/**
 * Returns how and why a node refuses the message that it handles in an event, or undefined if it does not or that is unknown.
 * @param {RunSummary} run @param {number} seq @returns {{isRejected: boolean, reason: string}|undefined}
 */
export function findRefusal(run, seq) {
  const e = run.journal.event(seq)
  const message = run.handledIn(e)
  if (!message || isClient(message.o) || run.hidesState) return undefined
  const { term, role } = run.nodeAt(seq - 1, message.o)
  const replies = e.new ?? []
  // A node that waits for its disk sends its reply in a later event.
  const isRejected = replies.length > 0 || hasNote(e, 'awaiting-flush')
  const hasEffect = changesState(e) || replies.some(({ ok }) => ok) || deviationTexts(e).length > 0
  const isStale = message.t && message.t < term
  if (isStale && !hasEffect) return { isRejected, reason: `it has moved on from term ${message.t} to term ${term}` }
  const isSpareVote = message.y === 'rvr' && role === LEADER
  if (isSpareVote && !hasEffect) return { isRejected: false, reason: 'it has already won' }
  // A node that adopts the term of a message has not ignored it.
  if (hasEffect && !isRejected) return undefined
  if (describesOutdatedLog(run, e, message)) return { isRejected, reason: 'the request describes an outdated log' }
  const reason = e.why?.map(([note]) => REFUSALS[note]).find(Boolean)
  return reason ? { isRejected, reason } : undefined
}

/** Reports whether a voter rejects a candidate for a log that has since caught up. @param {RunSummary} run @param {Event} e @param {Message} request */
function describesOutdatedLog(run, e, request) {
  if (!hasNote(e, 'vote-log-behind') && !hasNote(e, 'pre-vote-log-behind')) return false
  const [candidate, voter] = [request.f, request.o].map(id => run.nodeAt(e.n, id).log)
  if (candidate.lastTerm !== voter.lastTerm) return candidate.lastTerm > voter.lastTerm
  return candidate.lastIndex >= voter.lastIndex
}

/** @param {Event} e @param {string} name */
export const hasNote = (e, name) => e.why?.some(([note]) => note === name) ?? false

/** Returns the predicate of a sentence about a node that handles a reply, or ''. @param {RunSummary} run @param {Event} e @param {Message} reply */
function describeReplyEffect(run, e, reply) {
  const before = run.nodeAt(e.n - 1, reply.o)
  const [term, commit, match] = [changedValue(e, 'term'), changedValue(e, 'commit'), changedValue(e, 'match')]
  const sender = nodeName(reply.f)
  if (changedValue(e, 'role') === LEADER) return 'counts the vote, which completes its majority'
  if (term && !reply.ok) return `learns of the higher term ${term} from ${sender}`
  if (reply.ok && changedValue(e, 'granted') !== undefined) return 'counts the vote'
  if (changedValue(e, 'refused')) return 'records the rejection, which brings it no closer to a majority'
  if (commit) return `can then commit entry ${commit}`
  if (match) return `records that ${sender} has entry ${match}`
  if (hasNote(e, 'next-index-lowered')) return `goes back to an earlier entry for ${sender}`
  const isAcknowledgment = reply.y === 'aer' && reply.ok && !isUnknownField(reply, 'mi')
  const isKnown = reply.mi && before.match[reply.f] >= reply.mi
  if (isAcknowledgment && isKnown && !e.new) return 'learns nothing new from it'
  return ''
}

/** Returns the predicate of a sentence about a node that handles a request, or ''. @param {RunSummary} run @param {Event} e @param {Message} request */
function describeRequestEffect(run, e, request) {
  const { log, commit } = run.nodeAt(e.n, request.o)
  if (e.new?.some(({ y, ok }) => y === 'rvr' && ok))
    return `grants its vote, because it has voted for no other node in term ${request.t}`
  if (e.new?.some(reply => reply.y === 'rvr' && !isUnknownField(reply, 'ok'))) return 'does not grant its vote'
  if (hasNote(e, 'pre-vote-granted')) return 'grants the pre-vote, which does not bind it'
  if (hasNote(e, 'snapshot-old')) return 'already has everything in the snapshot'
  if (request.y === 'is' && changedValue(e, 'snapshot')) return 'installs the snapshot'
  if (request.y === 'cq' && e.log) return `appends the command as entry ${log.lastIndex}`
  if (request.y !== 'ae') return ''
  if (e.log) return `stores the log through entry ${log.lastIndex}`
  if (hasNote(e, 'prev-missing') || hasNote(e, 'prev-conflict'))
    return `rejects it, because it lacks the leader’s entry ${request.pi}`
  if (changedValue(e, 'commit')) return `learns that entry ${commit} is committed`
  const isAccepted = e.new?.some(({ ok }) => ok)
  return isAccepted && !changesState(e) ? describeRedundantAppend(e, request, log.lastIndex) : ''
}

/** @param {Event} e @param {Message} request @param {number} lastIndex  The end of the receiver's log. */
function describeRedundantAppend(e, { pi = 0, e: entries = [] }, lastIndex) {
  const last = pi + entries.length
  if (entries.length > 0)
    return `already has entry ${last}, ${lastIndex > last ? 'and keeps the entries after it' : 'so its log does not change'}`
  if (!hasNote(e, 'heartbeat-received')) return ''
  if (lastIndex > last) return 'keeps its newer entries, because the heartbeat does not conflict with them'
  return 'accepts it like any other heartbeat, because its term is still current'
}

/** Says what a node does with the message that it handles in an event. @param {RunSummary} run @param {number} seq @param {Message} message */
function describeReaction(run, seq, message) {
  if (isClient(message.o) || run.hidesState) return ''
  const e = run.journal.event(seq)
  // With a rule turned off, Raft's usual reasons do not apply.
  if (deviationTexts(e).length > 0) return ''
  const effect = isReply(message) ? describeReplyEffect(run, e, message) : describeRequestEffect(run, e, message)
  if (effect || changesState(e)) return effect
  return 'keeps its term, its role and its log'
}

/** Says what the receiver does with a delayed or delivered message, or else when it arrives. @param {WhatIf} whatIf @returns {Sentence} */
export function describeArrival({ original, changed, messages, verb }) {
  const arrival = messages.map(id => changed.journal.message(id)).find(({ outcome }) => outcome === 'handle')
  if (!arrival) return { text: messages.length > 1 ? 'The messages never arrive.' : 'The message never arrives.' }
  const { message, ended: seq } = arrival
  const receiver = nameInSentence(message.o)
  // The sentence before this one is often about another message.
  const noun = verb === 'delay' ? 'delayed message' : 'message'
  const subject = `${messages.length > 1 ? 'its' : 'the'} ${noun}`
  const rejection = findRefusal(changed, seq)
  if (rejection)
    return {
      text: `${receiver} ${rejection.isRejected ? 'rejects' : 'ignores'} ${subject}, because ${rejection.reason}.`,
      seq,
    }
  const reaction = describeReaction(changed, seq, message)
  if (reaction) return { text: `When ${subject} arrives, ${receiver} ${reaction}.`, seq }
  if (verb !== 'delay') return { text: `The message reaches ${receiver}.`, seq }
  const { ended: due } = original.journal.message(message.id)
  const ms = due && changed.isTimed(seq) ? changed.timeOf(seq) - original.timeOf(due) : 0
  return { text: `The delayed message reaches ${receiver} ${ms > 0 ? `${formatClock(ms)} later` : 'later'}.`, seq }
}

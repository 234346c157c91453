// Says what a pending message would do if it were delivered now. The claims in tests/claims/previews.js compare each
// sentence with what the receiver then does.

import { unlessHidden } from '../teaching/hidden.js'
import { formatIndexRange } from './message-notation.js'
import { nodeName } from '../text/names.js'
import { parseNodeOverrides } from '../rules/node-config.js'
import { describeMessageContents } from '../text/subject-text.js'
import { LEADER } from '../journal/types.js'
import { isUpToDate } from '../quorum/majorities.js'

/** @import { Journal } from '../journal/journal.js' */
/** @import { Message } from '../schema/schema.js' */
/** @import { NodeState } from '../journal/types.js' */

/** The rules on which the prediction for a type of message relies. If any of them differs, there is no prediction. */
const ASSUMED_RULES = {
  rv: {
    votesOncePerTerm: true,
    voteComparesLogs: true,
    voteComparesTerms: true,
    keepsVoteOnStepDown: true,
    stepsDown: true,
    keepsOldVote: false,
    onlyFollowersVote: false,
    voteComparesCommitIndex: false,
    stickyWithoutTimeout: false,
    receivesAfterShutdown: false,
    stopsBeforeHandling: false,
  },
  ae: {
    rejectsStaleLeaders: true,
    checksPrevLog: true,
    truncatesConflicts: true,
    truncatesTail: true,
    keepsMatchingEntries: true,
    stepsDown: true,
    truncatesBeforeRejecting: false,
    ignoresDuplicateAppend: false,
    onlyFollowersSnapshot: false,
    receivesAfterShutdown: false,
    stopsBeforeHandling: false,
  },
}

/**
 * Returns one sentence about a message in a node's inbox. If the outcome of delivering it is not certain, as with
 * another implementation, the sentence describes only the message's contents.
 * @param {Message} m
 * @param {NodeState} receiver
 * @param {Record<string, boolean>} clusterRules
 * @param {Journal} journal
 * @returns {string} a sentence such as "It carries entries 3–5, which would replace N-3’s entry 3."
 */
export function previewDelivery(m, receiver, clusterRules, journal) {
  const name = nodeName(receiver.id)
  if (!receiver.up) return `It would be lost, because ${name} is down.`
  const contents = describeMessageContents(m)
  if (receiver.foreign || (m.y !== 'rv' && m.y !== 'ae')) return contents
  // The state does not show whether a node has asked to leave or has shut down.
  if (clusterRules.nodesRequestMembership) return contents
  const rules = { ...clusterRules, ...parseNodeOverrides(receiver.own).rules }
  if (Object.entries(ASSUMED_RULES[m.y]).some(([rule, isOn]) => rules[rule] !== isOn)) return contents
  const mayStick = rules.leaderStickiness && (receiver.role === LEADER || receiver.contact > 0)
  if (m.y === 'rv' && mayStick) return contents
  if ((m.t ?? 0) < receiver.term)
    return predictRejection(name, unlessHidden('terms', `${name} is already in term ${receiver.term}`))
  if (m.y === 'rv') return previewVote(m, receiver)
  const mayIgnore = (receiver.role === LEADER && m.t === receiver.term) || hasLaterIncarnation(m, journal)
  return (!mayIgnore && previewAppend(m, receiver)) || contents
}

/** @param {string} name  the receiver's name @param {string} reason  '' if the reason is about a hidden concept */
const predictRejection = (name, reason) => `${name} would reject it${reason && `, because ${reason}`}.`

/** @param {Message} m @param {NodeState} receiver */
function previewVote({ f, t = 0, li = 0, lt = 0 }, receiver) {
  const { id, term, vote } = receiver
  const name = nodeName(id)
  const inTerm = unlessHidden('terms', ` in term ${t}`)
  const hasVotedForAnother = t === term && vote && vote !== f
  if (hasVotedForAnother)
    return predictRejection(
      name,
      unlessHidden('roles', `it has voted for ${vote === id ? 'itself' : nodeName(vote)}${inTerm}`),
    )
  if (!isUpToDate(li, lt, receiver)) return predictRejection(name, `its log is more up to date than ${nodeName(f)}’s`)
  return unlessHidden('roles', `It asks for a vote${inTerm}, which ${name} would grant.`)
}

/** @param {Message} m @param {NodeState} receiver @returns {string} '' for a heartbeat that the receiver would accept */
function previewAppend({ pi = 0, pt = 0, e: entries = [] }, { id, log }) {
  const name = nodeName(id)
  if (pi > log.lastIndex) return predictRejection(name, `it does not have entry ${pi}`)
  if (pi >= log.snapshotIndex && log.term(pi) !== pt)
    return predictRejection(name, unlessHidden('terms', `its entry ${pi} is from term ${log.term(pi)}, not term ${pt}`))
  if (entries.length === 0) return ''
  const carries = `It carries ${nameEntries(pi + 1, pi + entries.length)}`
  const isNew = (/** @type {number} */ index, /** @type {number} */ term) =>
    index > log.lastIndex || (index >= log.firstIndex && log.term(index) !== term)
  const first = pi + 1 + entries.findIndex(([term], i) => isNew(pi + 1 + i, term))
  if (first === pi) return `${carries}, which ${name} already has.`
  if (first <= log.lastIndex) return `${carries}, which would replace ${name}’s ${nameEntries(first, log.lastIndex)}.`
  if (first === pi + 1) return `${carries}, which ${name} would append.`
  return `${carries}, of which ${name} would append ${nameEntries(first, pi + entries.length)}.`
}

/** @param {number} first @param {number} last @returns {string} "entry 3" or "entries 3–5" */
const nameEntries = (first, last) => `${first === last ? 'entry' : 'entries'} ${formatIndexRange(first, last)}`

/**
 * Reports whether the leader has started over with the receiver, which may then ignore `m`. The journal does not
 * record whether the receiver knows that.
 * @param {Message} m
 * @param {Journal} journal
 */
function hasLaterIncarnation(m, journal) {
  for (let id = 1; journal.message(id); id++) {
    const other = journal.message(id).message
    if (other.o === m.o && other.t === m.t && (other.in ?? 0) > (m.in ?? 0)) return true
  }
  return false
}

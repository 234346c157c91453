/**
 * Writes the captions for a run of another Raft implementation. Its nodes record no reasons for their decisions, so a
 * caption states only the input and the observed effects.
 *
 * @typedef {[part: StatePart, phrase: string]} Effect
 */
import { findWipeBeforeFault } from '../history/backtrack.js'
import { classifyCommit } from '../history/commits.js'
import { omitRoleOfFault } from '../journal/event-kinds.js'
import { describeEvent, isHiddenField } from '../text/event-text.js'
import { messageLabels, messageName, roleName, toSentence } from '../text/format.js'
import { isHidden } from '../teaching/hidden.js'
import { formatList, nodeName, nodeNames } from '../text/names.js'
import { isForeignRun, isInferred, isUnknown } from '../journal/reported-state.js'
import { changedValue } from '../journal/state.js'
import { LEADER, isClient } from '../journal/types.js'

/** @import { Journal } from '../journal/journal.js' */
/** @import { StatePart } from '../journal/reported-state.js' */
/** @import { Event, NodeState } from '../journal/types.js' */
/** @import { Field } from '../schema/schema.js' */
/** @import { Weight } from './caption-templates.js' */

/** Matches the kinds of event in which a node's own code runs. */
const STEP_KINDS = /^(handle|timeout|heartbeat|tick|loss-report|crash|restart|compact|transfer|fault)$/
/** Matches the kinds of step that are always key events. */
const KEY_KINDS = /^(crash|restart|compact|fault)$/
/** Matches the fields whose change makes a step more than routine. */
const NOTABLE_FIELDS = /^(term|votedFor|leader|commitIndex|lastApplied|logTruncatedTo|snapshotIndex)$/

/**
 * Reports whether another implementation's code ran in an event.
 * @param {Event} event
 * @param {Journal} journal
 */
export const isForeignStep = (event, journal) =>
  isForeignRun(journal) && STEP_KINDS.test(event.kind) && !isClient(event.node ?? 0)

/**
 * Rates the importance of a step's caption, from 0 for a step that changes nothing to 2 for a key event.
 * @param {Event} event  a foreign step
 * @param {Journal} journal
 * @returns {Weight}
 */
export function weighForeignStep(event, journal) {
  const isAcknowledgment =
    event.kind === 'handle' && journal.message(event.messageId ?? 0).message.type === 'AppendEntriesReply'
  if (KEY_KINDS.test(event.kind) || changedValue(event, 'role') !== undefined) return 2
  if (isAcknowledgment && changedValue(event, 'commitIndex')) return 2

  const hasNotableChange = event.entries || event.changes?.some(([field]) => NOTABLE_FIELDS.test(field))
  return hasNotableChange ? 1 : 0
}

/**
 * Describes the input of another implementation's step and its observed effects.
 * @param {Event} event  a foreign step
 * @param {Journal} journal
 * @returns {string} text such as "N-2 handles MsgVote from N-1. It moves to term 1 and votes for N-1."
 */
export function describeForeignStep(event, journal) {
  const message = event.kind === 'handle' ? journal.message(event.messageId ?? 0).message : undefined
  const input =
    message && !isClient(message.from)
      ? `${nodeName(message.to)} handles ${messageLabels(message)[0].word} from ${nodeName(message.from)}`
      : describeEvent(event, journal)

  const wipe = findWipeBeforeFault(journal, event)
  if (wipe) return `${toSentence(input)} Its disk was wiped earlier.`
  if (event.kind === 'crash' || event.kind === 'fault') return toSentence(input)

  const effects = [...describeStateChanges(event, journal), ...describeSentMessages(event)]
  return effects.length > 0 ? `${input}. It ${formatList(effects)}.` : `${input}.`
}

/**
 * Returns a phrase, such as "moves to term 1", for each known change to the state of the event's node.
 * @param {Event} event
 * @param {Journal} journal
 */
function describeStateChanges(event, journal) {
  const before = journal.at(event.seq - 1).nodes[event.node ?? 0]
  const node = journal.at(event.seq).nodes[event.node ?? 0]
  const commitCause = classifyCommit(event, before)

  // Omit a value that was unknown before, because it may not have changed. The role is an exception, because a
  // node with an unknown role is known not to be the leader.
  const phrases = listEffects(omitRoleOfFault(event, journal), node, commitCause)
    .filter(([part]) => !isUnknown(node, part) && (part === 'role' || !isUnknown(before, part)))
    .map(([, phrase]) => phrase)

  const applied = changedValue(event, 'lastApplied')
  const statesCommit = commitCause && !isUnknown(before, 'commit') && !isInferred(node, 'commit')
  const commitImpliesApply = statesCommit && applied === changedValue(event, 'commitIndex')
  if (applied && !commitImpliesApply) phrases.push(`applies its log through entry ${applied}`)
  return phrases
}

/**
 * Lists an event's changes to its node, without the concepts that the scenario hides.
 * @param {Event} event
 * @param {NodeState} node  the node after the event
 * @param {string} commitCause  the result of `classifyCommit`
 * @returns {Effect[]}
 */
function listEffects(event, { id, term, role, votedFor, commitIndex, log }, commitCause) {
  const changed = (/** @type {Field} */ field) => changedValue(event, field) !== undefined
  /** @type {Effect[]} */
  const effects = []
  /** @type {(part: StatePart, phrase: string) => void} */
  const add = (part, phrase) => {
    if (!isHiddenField(part)) effects.push([part, phrase])
  }

  if (changed('term')) add('term', `moves to term ${term}`)
  if (changed('role')) add('role', role === LEADER ? 'becomes the leader' : `becomes a ${roleName(role)}`)
  if (changedValue(event, 'votedFor')) add('vote', `votes for ${votedFor === id ? 'itself' : nodeName(votedFor)}`)

  if (changedValue(event, 'snapshotIndex')) add('log', `stores a snapshot through entry ${log.snapshotIndex}`)
  if (changed('logTruncatedTo') && !changed('snapshotIndex')) {
    add('log', `deletes its entries after index ${changedValue(event, 'logTruncatedTo')}`)
  }
  if (event.entries) {
    const last = log.lastIndex
    const first = last - event.entries.length + 1
    add('log', first < last ? `appends entries ${first} to ${last}` : `appends entry ${last}`)
  }

  if (commitCause === 'commits') add('commit', `commits through entry ${commitIndex}`)
  if (commitCause === 'learns') add('commit', `learns that its log is committed through entry ${commitIndex}`)
  if (commitCause && isHidden('commits')) {
    // This wording avoids the hidden concept, so it bypasses the filter in `add`.
    effects.push(['commit', `learns that it may apply its log through entry ${commitIndex}`])
  }
  return effects
}

/**
 * @param {Event} event
 * @returns {string[]} a phrase for each type of message that the event created
 */
function describeSentMessages({ newMessages: created = [] }) {
  /** @type {Map<string, Set<number>>} */
  const receivers = new Map()
  for (const message of created) {
    // All responses to clients share the empty name, because they get one phrase.
    const name = isClient(message.to) ? '' : messageName(message)
    receivers.set(name, (receivers.get(name) ?? new Set()).add(message.to))
  }
  return [...receivers].map(([name, ids]) =>
    name ? `sends ${name} to ${nodeNames([...ids])}` : 'responds to a client',
  )
}

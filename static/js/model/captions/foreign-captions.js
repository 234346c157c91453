/**
 * Writes the captions for a run of another Raft implementation. Its nodes record no reasons for their decisions, so a
 * caption states only the input and the observed effects.
 *
 * @typedef {[part: StatePart, verb: string, object: string]} Effect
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
  if (/^(crash|restart|compact|fault)$/.test(event.kind) || changedValue(event, 'role') !== undefined) return 2
  if (isAcknowledgment && changedValue(event, 'commitIndex')) return 2
  return event.entries ||
    event.changes?.some(([field]) =>
      /^(term|votedFor|leader|commitIndex|lastApplied|logTruncatedTo|snapshotIndex)$/.test(field),
    )
    ? 1
    : 0
}

/**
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
  const { unknown, inferred, role, commitIndex } = journal.at(event.seq - 1).nodes[event.node ?? 0]
  const before = { unknown, inferred, role, commitIndex }
  const node = journal.at(event.seq).nodes[event.node ?? 0]
  const applied = changedValue(event, 'lastApplied')
  const commitCause = classifyCommit(event, before)
  const statesCommit = commitCause && !isUnknown(before, 'commit') && !isInferred(node, 'commit')
  const commitImpliesApply = statesCommit && applied === changedValue(event, 'commitIndex')
  const effects = [
    ...listEffects(omitRoleOfFault(event, journal), node, commitCause)
      // Omit a value that was unknown before, because it may not have changed. The role is an exception, because a
      // node with an unknown role is known not to be the leader.
      .filter(([part]) => !isUnknown(node, part) && (part === 'role' || !isUnknown(before, part)))
      .map(([, verb, object]) => `${verb}s ${object}`),
    ...(applied && !commitImpliesApply ? [`applies its log through entry ${applied}`] : []),
    ...describeSentMessages(event),
  ]
  return effects.length > 0 ? `${input}. It ${formatList(effects)}.` : `${input}.`
}

/**
 * @param {Event} event
 * @param {NodeState} node  the node after the event
 * @param {string} commitCause
 * @returns {Effect[]}
 */
function listEffects(event, node, commitCause) {
  const changed = (/** @type {Field} */ field) => changedValue(event, field) !== undefined
  const { lastIndex, snapshotIndex } = node.log
  const firstNew = lastIndex - (event.entries?.length ?? 0) + 1
  /** @type {[applies: unknown, ...Effect][]} */
  const effects = [
    [changed('term'), 'term', 'move', `to term ${node.term}`],
    [changed('role'), 'role', 'become', node.role === LEADER ? 'the leader' : `a ${roleName(node.role)}`],
    [
      changedValue(event, 'votedFor'),
      'vote',
      'vote',
      `for ${node.votedFor === node.id ? 'itself' : nodeName(node.votedFor)}`,
    ],
    [changedValue(event, 'snapshotIndex'), 'log', 'store', `a snapshot through entry ${snapshotIndex}`],
    [
      changed('logTruncatedTo') && !changed('snapshotIndex'),
      'log',
      'delete',
      `its entries after index ${changedValue(event, 'logTruncatedTo')}`,
    ],
    [
      event.entries,
      'log',
      'append',
      firstNew < lastIndex ? `entries ${firstNew} to ${lastIndex}` : `entry ${lastIndex}`,
    ],
    [commitCause === 'commits', 'commit', 'commit', `through entry ${node.commitIndex}`],
    [commitCause === 'learns', 'commit', 'learn', `that its log is committed through entry ${node.commitIndex}`],
  ]
  /** @type {Effect[]} */
  const shown = effects.filter(([applies, part]) => applies && !isHiddenField(part)).map(([, ...effect]) => effect)
  if (commitCause && isHidden('commits')) {
    shown.push(['commit', 'learn', `that it may apply its log through entry ${node.commitIndex}`])
  }
  return shown
}

/**
 * @param {Event} event
 * @returns {string[]} a phrase for each type of message that the event created
 */
function describeSentMessages({ newMessages: created = [] }) {
  /** @type {Map<string, Set<number>>} */
  const receivers = new Map()
  for (const message of created) {
    const name = isClient(message.to) ? '' : messageName(message)
    receivers.set(name, (receivers.get(name) ?? new Set()).add(message.to))
  }
  return [...receivers].map(([name, ids]) =>
    name ? `sends ${name} to ${nodeNames([...ids])}` : 'responds to a client',
  )
}

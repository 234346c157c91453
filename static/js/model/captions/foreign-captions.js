/**
 * Writes the captions for a run of another Raft implementation. Its nodes record no reasons for their decisions, so a
 * caption states only the input and the observed effects.
 *
 * @typedef {[part: import('../journal/reported-state.js').StatePart, verb: string, object: string]} Effect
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
/** @import { Event } from '../journal/types.js' */

/** Matches the kinds of event in which a node's own code runs. */
const STEP_KINDS = /^(handle|timeout|heartbeat|tick|loss-report|crash|restart|compact|transfer|fault)$/

/** Reports whether another implementation's code ran in an event. @param {Event} e @param {Journal} journal */
export const isForeignStep = (e, journal) => isForeignRun(journal) && STEP_KINDS.test(e.k) && !isClient(e.at ?? 0)

/**
 * Rates the importance of a step's caption, from 0 for a step that changes nothing to 2 for a key event.
 * @param {Event} e  a foreign step
 * @param {Journal} journal
 * @returns {import('./caption-templates.js').Weight}
 */
export function weighForeignStep(e, journal) {
  const isAcknowledgment = e.k === 'handle' && journal.message(e.m ?? 0).message.y === 'aer'
  if (/^(crash|restart|compact|fault)$/.test(e.k) || changedValue(e, 'role') !== undefined) return 2
  if (isAcknowledgment && changedValue(e, 'commit')) return 2
  return e.log || e.c?.some(([field]) => /^(term|vote|leader|commit|applied|last|snapshot)$/.test(field)) ? 1 : 0
}

/**
 * @param {Event} e  a foreign step
 * @param {Journal} journal
 * @returns {string} text such as "N-2 handles MsgVote from N-1. It moves to term 1 and votes for N-1."
 */
export function describeForeignStep(e, journal) {
  const m = e.k === 'handle' ? journal.message(e.m ?? 0).message : undefined
  const input =
    m && !isClient(m.f)
      ? `${nodeName(m.o)} handles ${messageLabels(m)[0].word} from ${nodeName(m.f)}`
      : describeEvent(e, journal)
  const wipe = findWipeBeforeFault(journal, e)
  if (wipe) return `${toSentence(input)} Its disk was wiped earlier.`
  if (e.k === 'crash' || e.k === 'fault') return toSentence(input)
  const { unknown, inferred, role, commit } = journal.at(e.n - 1).nodes[e.at ?? 0]
  const before = { unknown, inferred, role, commit }
  const node = journal.at(e.n).nodes[e.at ?? 0]
  const applied = changedValue(e, 'applied')
  const commitCause = classifyCommit(e, before)
  const statesCommit = commitCause && !isUnknown(before, 'commit') && !isInferred(node, 'commit')
  const commitImpliesApply = statesCommit && applied === changedValue(e, 'commit')
  const effects = [
    ...listEffects(omitRoleOfFault(e, journal), node, commitCause)
      // Omit a value that was unknown before, because it may not have changed. The role is an exception, because a
      // node with an unknown role is known not to be the leader.
      .filter(([part]) => !isUnknown(node, part) && (part === 'role' || !isUnknown(before, part)))
      .map(([, verb, object]) => `${verb}s ${object}`),
    ...(applied && !commitImpliesApply ? [`applies its log through entry ${applied}`] : []),
    ...describeSentMessages(e),
  ]
  return effects.length > 0 ? `${input}. It ${formatList(effects)}.` : `${input}.`
}

/** @param {Event} e @param {import('../journal/types.js').NodeState} node  the node after the event @param {string} commitCause @returns {Effect[]} */
function listEffects(e, node, commitCause) {
  const changed = (/** @type {import('../schema/schema.js').Field} */ field) => changedValue(e, field) !== undefined
  const { lastIndex, snapshotIndex } = node.log
  const firstNew = lastIndex - (e.log?.length ?? 0) + 1
  /** @type {[applies: unknown, ...Effect][]} */
  const effects = [
    [changed('term'), 'term', 'move', `to term ${node.term}`],
    [changed('role'), 'role', 'become', node.role === LEADER ? 'the leader' : `a ${roleName(node.role)}`],
    [changedValue(e, 'vote'), 'vote', 'vote', `for ${node.vote === node.id ? 'itself' : nodeName(node.vote)}`],
    [changedValue(e, 'snapshot'), 'log', 'store', `a snapshot through entry ${snapshotIndex}`],
    [changed('last') && !changed('snapshot'), 'log', 'delete', `its entries after index ${changedValue(e, 'last')}`],
    [e.log, 'log', 'append', firstNew < lastIndex ? `entries ${firstNew} to ${lastIndex}` : `entry ${lastIndex}`],
    [commitCause === 'commits', 'commit', 'commit', `through entry ${node.commit}`],
    [commitCause === 'learns', 'commit', 'learn', `that its log is committed through entry ${node.commit}`],
  ]
  /** @type {Effect[]} */
  const shown = effects.filter(([applies, part]) => applies && !isHiddenField(part)).map(([, ...effect]) => effect)
  if (commitCause && isHidden('commits'))
    shown.push(['commit', 'learn', `that it may apply its log through entry ${node.commit}`])
  return shown
}

/** @param {Event} e @returns {string[]} a phrase for each type of message that the event created */
function describeSentMessages({ new: created = [] }) {
  /** @type {Map<string, Set<number>>} */
  const receivers = new Map()
  for (const m of created) {
    const name = isClient(m.o) ? '' : messageName(m)
    receivers.set(name, (receivers.get(name) ?? new Set()).add(m.o))
  }
  return [...receivers].map(([name, ids]) =>
    name ? `sends ${name} to ${nodeNames([...ids])}` : 'responds to a client',
  )
}

// Decides which parts of an open "Why?" answer still apply after the cursor has moved.

import { formatEntry, isSameEntry } from '../../model/journal/entries.js'
import { unlessHidden } from '../../model/teaching/hidden.js'
import { nodeName } from '../../model/text/names.js'

/** @import { Journal } from '../../model/journal/journal.js' */
/** @import { State } from '../../model/journal/types.js' */
/** @import { WhyTarget } from '../../model/why/causes.js' */
/** @import { Explanation } from '../store.js' */

/**
 * Chooses the parts of an answer to show at the cursor. The checklist follows the cursor, but the reason stays as it
 * was when the user asked. Once the reason is outdated, at most one of them is shown.
 * @param {Journal} journal
 * @param {Explanation} explanation
 * @param {number} cursor
 * @param {boolean} isVisitingCause  If true, the reason stays, because the user is following its chain of causes.
 * @returns {{showsChecklist: boolean, showsReason: boolean, notice: string}} `notice` says how the answer differs from
 *   the state at the cursor, or is ''
 */
export function planAnswer(journal, explanation, cursor, isVisitingCause) {
  const { question, steps, target, askedAt } = explanation
  const missingEntryNotice = describeMissingEntry(journal, explanation, cursor)
  const hasReason = !question || steps.length > 0
  const isOutdated = hasReason && !isReasonCurrent(journal, explanation, cursor)

  const hidesChecklist = missingEntryNotice !== '' || (isOutdated && isVisitingCause)
  const showsChecklist = Boolean(question) && !hidesChecklist
  const showsReason = isOutdated ? !showsChecklist : hasReason

  const notices = missingEntryNotice ? [missingEntryNotice] : []
  if (isOutdated && showsReason) {
    const reasonSeq = target && 'event' in target ? target.event : askedAt
    notices.push(`This answer is about ${reasonSeq < cursor ? 'an earlier' : 'a later'} moment.`)
  }
  return { showsChecklist, showsReason, notice: notices.join(' ') }
}

/**
 * Returns a notice if the checklist was requested for an entry that its node's log does not have at the cursor, and
 * otherwise ''. The server finds an entry by its index, so it would answer for another entry.
 * @param {Journal} journal
 * @param {Explanation} explanation
 * @param {number} cursor
 */
function describeMissingEntry(journal, { question, askedAt }, cursor) {
  if (question?.topic !== 'commit' && question?.topic !== 'apply') return ''

  const { node = 0, index = 0 } = question
  const [asked, current] = [askedAt, cursor].map(seq => getState(journal, seq).nodes[node]?.log)
  const entry = asked?.at(index)
  if (!entry) return ''

  // A snapshot contains the entry that was committed at that index.
  const isCompacted = current?.snapshotIndex >= index
  const hasEntry = isCompacted ? journal.commitsAt(cursor)(asked, index) : isSameEntry(entry, current?.at(index))
  if (hasEntry) return ''

  const content = entry.command ? `“${formatEntry(entry)}”` : formatEntry(entry)
  const name = `entry ${index} (${content})${unlessHidden('terms', ` from term ${entry.term}`)}`
  return `This question is about ${name}, which is not in ${nodeName(node)}’s log at this moment.`
}

/**
 * Reports whether the event or the fact that the reason explains is still the one at the cursor.
 * @param {Journal} journal
 * @param {Explanation} explanation
 * @param {number} cursor
 */
function isReasonCurrent(journal, { target, steps, askedAt }, cursor) {
  if (!target || cursor === askedAt) return true
  if ('event' in target) return cursor === target.event

  // A fact can have had the same value earlier, for another reason.
  const lastCause = steps.at(-1)
  if (lastCause && cursor < lastCause.seq) return false

  const [asked, current] = [askedAt, cursor].map(seq => JSON.stringify(readFact(getState(journal, seq), target)))
  return asked === current
}

/**
 * @param {Journal} journal
 * @param {number} seq  A position of the cursor, which can be ahead of the events that have arrived.
 */
const getState = (journal, seq) => journal.at(Math.min(seq, journal.length))

/**
 * Returns the values that make up the fact that `target` asks about. They are undefined before the node is added.
 * @param {State} state
 * @param {Exclude<WhyTarget, {event: number}>} target
 */
function readFact({ nodes }, target) {
  if ('term' in target) return [nodes[target.term]?.term]
  if ('vote' in target) return [nodes[target.vote]?.term, nodes[target.vote]?.votedFor]
  if ('commit' in target) return [nodes[target.commit]?.commitIndex >= target.index]
  if ('role' in target) {
    const node = nodes[target.role]
    return [node?.up, node?.role, node?.term]
  }

  const log = nodes[target.entry]?.log
  return [log?.snapshotIndex >= target.index, log?.at(target.index)]
}

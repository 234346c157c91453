/**
 * Describes what the diagram and the ring show beside a message's name: the entries that it carries, its outcome and
 * its term.
 *
 * @typedef {object} EntryChip  One entry, or a range of consecutive entries.
 * @property {string} text  The indexes, such as "#4" or "#4–9".
 * @property {number} term  The term that determines the chip's color. It is 0 if the entries can be from several terms.
 * @property {string} command  The entry as text, such as "set x 2" or "no-op". It is '' for a range.
 *
 * @typedef {'success' | 'rejected' | ''} Outcome
 */
import { formatEntry } from '../journal/entries.js'
import { describePendingMessage, isReply, messageFamily, messageLabels, messageTerm } from '../text/format.js'
import { isUnknownField } from '../text/message-format.js'
import { isUnknown } from '../journal/reported-state.js'
import { isHidden } from '../teaching/hidden.js'

/** @import { Message } from '../schema/schema.js' */

/** SVG paths of the check mark and of ⊘, centered on the origin. They are 10 units wide and are meant to be stroked. */
export const OUTCOME_ICONS = {
  success: 'm-4 0l3 3l5 -6',
  rejected: 'm-3.3 3.3a4.6 4.6 0 0 0 6.6 -6.6a4.6 4.6 0 0 0 -6.6 6.6l6.6 -6.6',
}

/**
 * @param {number} first
 * @param {number} last
 * @returns {string} a range of indexes, such as "4" or "4–9"
 */
export const formatIndexRange = (first, last) => (first === last ? `${last}` : `${first}–${last}`)

/**
 * Reports whether a message carries a complete snapshot whose last index is known.
 * @param {Message} message
 */
function isWholeSnapshot({ type, done, offset, lastLogIndex }) {
  const isComplete = Boolean(done) && !offset
  return type === 'InstallSnapshot' && isComplete && Boolean(lastLogIndex)
}

/**
 * Returns one chip for each entry that a message carries. A batch of more than `limit` entries has one chip for each
 * term instead, and if those are still too many, the oldest are merged. A complete snapshot is one range.
 * @param {Message} message
 * @param {number} [limit]  The maximum number of chips, which must be at least 1.
 * @returns {EntryChip[]} the chips in log order, or none if the implementation does not report the indexes
 */
export function entryChips(message, limit = 3) {
  if (isWholeSnapshot(message)) {
    return [{ text: `#${formatIndexRange(1, message.lastLogIndex ?? 0)}`, term: 0, command: '' }]
  }
  if (!message.entries || isUnknownField(message, 'prevLogIndex')) return []

  const groupsByTerm = message.entries.length > limit
  /** @type {{first: number, last: number, term: number, command: string}[]} */
  const ranges = []
  for (const [i, entry] of message.entries.entries()) {
    const index = (message.prevLogIndex ?? 0) + 1 + i
    const previous = ranges.at(-1)
    if (groupsByTerm && previous?.term === entry.term) {
      previous.last = index
      previous.command = ''
    } else {
      ranges.push({ first: index, last: index, term: entry.term, command: formatEntry(entry) })
    }
  }

  if (ranges.length > limit) {
    // The merged range takes one of the places itself. Its term is 0, because it spans several.
    const oldest = ranges.splice(0, ranges.length - limit + 1)
    ranges.unshift({ first: oldest[0].first, last: oldest[oldest.length - 1].last, term: 0, command: '' })
  }
  return ranges.map(({ first, last, term, command }) => ({ text: `#${formatIndexRange(first, last)}`, term, command }))
}

/**
 * @param {Message} message
 * @returns {Outcome} whether a reply accepts or rejects its request. It is '' for a request, for a reply that carries a
 *   value or acknowledges a snapshot chunk, and if the outcome is unknown.
 */
export function messageOutcome(message) {
  if (!isReply(message) || isUnknownField(message, 'ok')) return ''
  // A redirect without the notApplied flag does not reject the command, which a later leader may still commit (§8).
  if (message.type === 'ClientReply') return message.status === 'rejected' || message.notApplied ? 'rejected' : ''
  if (message.ok) return 'success'
  const isForeign = message.foreignName || message.unknownFields
  const acknowledgesChunk = message.type === 'InstallSnapshotReply' && !message.stale && !isForeign
  return acknowledgesChunk ? '' : 'rejected'
}

/**
 * @param {Message} message
 * @returns {string} the message's outcome or chips in words, for screen readers, or '' if it has neither
 */
function describeNotation(message) {
  if (isWholeSnapshot(message)) return `carries a snapshot through index ${message.lastLogIndex}`

  const chips = entryChips(message).map(({ text, term, command }) => {
    const indexes = text.slice(1) // The text is "#4" or "#4–9".
    let phrase = indexes.includes('–') ? `entries ${indexes.replace('–', ' to ')}` : `entry ${indexes}`
    if (term && !isHidden('terms')) phrase += ` from term ${term}`
    if (command) phrase += ` (${command})`
    return phrase
  })
  return chips.length ? `carries ${chips.join(', ')}` : messageOutcome(message)
}

/**
 * Returns the accessible name of a pending message's button. It ends with the command, the entries or the outcome,
 * which other users see on the message's label.
 * @param {{message: Message, hold: number, outbox?: boolean}} pending
 */
export function nameMessageButton(pending) {
  const { message } = pending
  const name = describePendingMessage(pending)
  const content = messageFamily(message) === 'client' ? messageLabels(message)[0].word : describeNotation(message)
  return content ? `${name}: ${content}` : name
}

/**
 * @param {Message} message
 * @param {{term: number, unknown: number, inferred: number} | undefined} receiver  The receiver's state just before the
 *   message arrives or, if it is pending, now. It is undefined for a client.
 * @returns {number} the message's term, or -1 if it has none or the receiver is known to have the same term
 */
export function termToShow(message, receiver) {
  const term = messageTerm(message)
  return receiver && !isUnknown(receiver, 'term') && receiver.term === term ? -1 : term
}

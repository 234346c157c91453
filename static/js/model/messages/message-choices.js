// Names the messages behind a merged label, such as "AppendEntries ×2", so that the user can tell them apart.

import { describeDeliveryStatus, messageLabels, messageTerm } from '../text/format.js'
import { entryChips } from './message-notation.js'
import { nodeName } from '../text/names.js'
import { FREE } from '../journal/types.js'

/** @import { PendingMessage } from './pending.js' */

/**
 * Names the messages behind a merged label, so that the user can tell them apart.
 * @param {Pick<PendingMessage, 'message'|'hold'|'outbox'>[]} messages
 * @returns {{id: number, name: string, detail: string}[]} one choice for each message, oldest first. No two are equal.
 *   An example is the name "AppendEntries #2–3" with the detail "N-1 → N-2, newer".
 */
export function listMessageChoices(messages) {
  const sorted = messages.toSorted((a, b) => a.message.id - b.message.id)
  // messageTerm is negative if a message has no term to show.
  const terms = sorted.map(({ message }) => messageTerm(message)).filter(term => term >= 0)
  const hasSeveralTerms = new Set(terms).size > 1

  return sorted.map(pending => {
    const { message, hold, outbox } = pending
    const term = messageTerm(message)
    const [label] = messageLabels(message)
    const [entryRange] = entryChips(message, 1) // A limit of one chip merges all entries into one range.
    const name = [
      label.word,
      hasSeveralTerms && term >= 0 && `t${term}`,
      entryRange?.text,
      message.type === 'AppendEntriesReply' && message.matchIndex && `through #${message.matchIndex}`,
    ]

    const onLink = sorted.filter(other => other.message.from === message.from && other.message.to === message.to)
    const detail = [
      `${nodeName(message.from)} → ${nodeName(message.to)}`,
      describeAge(onLink.indexOf(pending), onLink.length),
      message.duplicateOf && 'copy',
      (hold !== FREE || outbox) && describeDeliveryStatus(pending),
    ]
    return { id: message.id, name: name.filter(Boolean).join(' '), detail: detail.filter(Boolean).join(', ') }
  })
}

/**
 * @param {number} index  The message's position among the `count` messages on its link, oldest first.
 * @param {number} count
 */
function describeAge(index, count) {
  if (count === 1) return ''
  if (count === 2) return index === 0 ? 'older' : 'newer'
  if (index === 0) return 'oldest'
  return index === count - 1 ? 'newest' : `${index + 1} of ${count}`
}

/**
 * Finds and names what a what-if changes. It needs only the two journals, so a link cannot make it say anything false.
 *
 * @typedef {object} Change  How a what-if treats some messages of one broadcast.
 * @property {'drop'|'delay'|'deliver'} verb
 * @property {number[]} messages  Their IDs, which are the same in both runs. The first one stands for all, so those
 *   with entries come before heartbeats.
 * @property {number} from  The first event at which the runs differ.
 */
import { listBroadcast, quantifyAll, startsStep } from '../messages/broadcasts.js'
import { findMessageFormat } from '../messages/message-format.js'
import { capitalize } from '../text/format.js'
import { messageTitle, nameInSentence } from '../text/subject-text.js'
import { findFirstDifference } from './divergence.js'

/** @import { Journal } from '../journal/journal.js' */

const OUTCOMES = { drop: 'dropped', delay: 'delayed', deliver: 'not dropped' }

/** @param {Journal} journal @param {number[]} messages */
function putEntriesFirst(journal, messages) {
  const carriers = messages.filter(id => journal.message(id).message.e)
  return [...new Set([...carriers, ...messages])]
}

/**
 * Returns the change, or null if the runs do not first differ in the outcome of a message.
 * @param {Journal} original @param {Journal} changed @returns {Change|null}
 */
export function findChange(original, changed) {
  const from = findFirstDifference(original, changed)
  if (!from) return null
  const [old, first] = [original.event(from), changed.event(from)]
  /** @param {Journal} journal @param {number} id */
  const isDropped = (journal, id) => journal.message(id)?.outcome === 'drop'
  if (old.k === 'drop') {
    const messages = listBroadcast(original, old.m ?? 0).filter(
      id => isDropped(original, id) && !isDropped(changed, id),
    )
    return messages.length > 0 ? { verb: 'deliver', messages: putEntriesFirst(original, messages), from } : null
  }
  if (first.k !== 'drop' && first.k !== 'delay') return null
  const broadcast = listBroadcast(changed, first.m ?? 0)
  /** @type {number[]} */
  const messages = []
  // Each change is one action, which may go on to tell the sender of the loss.
  for (const { k, m = 0 } of changed.events(from - 1).filter(({ n }) => startsStep(changed, n))) {
    const isChange = k === first.k && broadcast.includes(m) && original.message(m)?.outcome !== 'drop'
    if (!isChange || messages.includes(m)) break
    messages.push(m)
  }
  return messages.length > 0 ? { verb: first.k, messages: putEntriesFirst(changed, messages), from } : null
}

/** Returns the question that a what-if asks, and a name for its branch. @param {Journal} changed @param {Change} change */
export function nameChange(changed, change) {
  const { length } = change.messages
  const { message } = changed.message(change.messages[0])
  const outcome = OUTCOMES[change.verb]
  if (length === 1) {
    const title = messageTitle(message)
    // A label such as "Vote granted" is not a noun, and one such as "Heartbeat" is not a proper name.
    const subject = title
      .replace(/^(.+ed) from /, '“$1” message from ')
      .replace(/^[A-Z][a-z]+(?= )/, word => (word === message.fn ? word : word.toLowerCase()))
    return { question: `What if the ${subject} is ${outcome}?`, name: `${title} ${outcome}` }
  }
  const subject = `${findMessageFormat(message).spokenName} messages from ${nameInSentence(message.f)}`
  const { length: sent } = listBroadcast(changed, message.id)
  const count = sent === length ? quantifyAll(length) : length
  return { question: `What if ${count} ${subject} are ${outcome}?`, name: `${capitalize(subject)} ${outcome}` }
}

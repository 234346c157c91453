// Builds the caption that the player shows while a question is open. Ordinary captions give reasons and count
// majorities, which could reveal the answer, so this one only restates the messages on the stage.

import { isReply, messageLabels } from '../model/text/format.js'
import { nodeName, nodeNames } from '../model/text/names.js'
import { listPendingMessages } from '../model/messages/pending.js'
import { isClient } from '../model/journal/types.js'

/** @import { Journal } from '../model/journal/journal.js' */

/** The kinds of events that can follow a node's step without another node acting. */
const TRANSPORT_EVENTS = new Set(['send', 'hold-at-link', 'lose', 'drop', 'section'])

/**
 * @param {Journal} journal
 * @param {number} cursor
 * @param {boolean} asksForMessage  Whether the answer is a message, so that the caption must not single one out.
 * @returns {string}
 */
export function buildQuestionCaption(journal, cursor, asksForMessage) {
  const pending = listPendingMessages(journal.at(cursor)).length
  const inFlight = pending === 1 ? 'One message is in flight.' : `${pending || 'No'} messages are in flight.`
  const lost = new Set()
  let seq = cursor
  for (; seq > 0 && TRANSPORT_EVENTS.has(journal.event(seq).kind); seq--) {
    const { kind, messageId } = journal.event(seq)
    if (kind === 'lose' || kind === 'drop') lost.add(messageId)
  }
  const created = (seq > 0 && journal.event(seq).newMessages) || []
  const sent = created.filter(({ from, to }) => !isClient(from) && !isClient(to))
  if (asksForMessage || sent.length === 0) return inFlight
  const names = sent.map(message =>
    isReply(message) ? 'a reply' : message.type === 'AppendEntries' ? 'AppendEntries' : messageLabels(message)[0].word,
  )
  const clauses = [...new Set(names)].map(
    name => `${name} to ${nodeNames(sent.filter((_, i) => names[i] === name).map(({ to }) => to))}`,
  )
  const undelivered = sent.filter(({ id }) => lost.has(id))
  const down = [...new Set(undelivered.map(({ to }) => to))].filter(id => !journal.at(cursor).nodes[id].up)
  const dropped = undelivered.filter(({ to }) => !down.includes(to)).length
  const loss = dropped > 0 ? ` The network dropped ${sent.length === 1 ? 'it' : `${dropped} of the messages`}.` : ''
  const absence = down.length > 0 ? ` ${nodeNames(down)} ${down.length === 1 ? 'is' : 'are'} down.` : ''
  return `${nodeName(sent[0].from)} sent ${clauses.join(', and ')}.${absence}${loss}`
}

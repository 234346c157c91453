// Builds the caption that the player shows while a question is open. Ordinary captions give reasons and count
// majorities, which could reveal the answer, so this one only restates the messages on the stage.

import { isReply, messageLabels } from '../model/text/format.js'
import { nodeName, nodeNames } from '../model/text/names.js'
import { listPendingMessages } from '../model/messages/pending.js'
import { isClient } from '../model/journal/types.js'

/** @import { Journal } from '../model/journal/journal.js' */
/** @import { Message } from '../model/schema/schema.js' */

/** The kinds of events that can follow a node's step without another node acting. */
const TRANSPORT_EVENTS = new Set(['send', 'hold-at-link', 'lose', 'drop', 'section'])

/**
 * Says what the latest step sent and what became of it, or else how many messages are in flight.
 * @param {Journal} journal
 * @param {number} cursor
 * @param {boolean} asksForMessage  Whether the answer is a message, so that the caption must not single one out.
 * @returns {string}
 */
export function buildQuestionCaption(journal, cursor, asksForMessage) {
  const state = journal.at(cursor)
  const { sent, lost } = findLatestMessages(journal, cursor)
  if (asksForMessage || sent.length === 0) {
    const pending = listPendingMessages(state).length
    return pending === 1 ? 'One message is in flight.' : `${pending || 'No'} messages are in flight.`
  }

  let caption = describeSending(sent)
  const unreached = new Set(lost.map(({ to }) => to))
  const down = [...unreached].filter(id => !state.nodes[id].up)
  if (down.length > 0) caption += ` ${nodeNames(down)} ${down.length === 1 ? 'is' : 'are'} down.`

  const dropped = lost.filter(({ to }) => !down.includes(to))
  if (dropped.length > 0) {
    const object = sent.length === 1 ? 'it' : `${dropped.length} of the messages`
    caption += ` The network dropped ${object}.`
  }
  return caption
}

/**
 * Returns the messages between nodes that the latest step created, and those of them that are lost by `cursor`.
 * @param {Journal} journal
 * @param {number} cursor
 */
function findLatestMessages(journal, cursor) {
  const lostIds = new Set()
  let seq = cursor
  for (; seq > 0 && TRANSPORT_EVENTS.has(journal.event(seq).kind); seq--) {
    const { kind, messageId } = journal.event(seq)
    if (kind === 'lose' || kind === 'drop') lostIds.add(messageId)
  }

  const created = journal.event(seq)?.newMessages ?? []
  const sent = created.filter(({ from, to }) => !isClient(from) && !isClient(to))
  return { sent, lost: sent.filter(({ id }) => lostIds.has(id)) }
}

/**
 * Returns a sentence such as "N-1 sent AppendEntries to N-2 and N-3."
 * @param {Message[]} sent  At least one message, all from the same node.
 */
function describeSending(sent) {
  const names = sent.map(message => {
    if (isReply(message)) return 'a reply'
    return message.type === 'AppendEntries' ? 'AppendEntries' : messageLabels(message)[0].word
  })
  const clauses = [...new Set(names)].map(name => {
    const receivers = sent.filter((_, i) => names[i] === name).map(({ to }) => to)
    return `${name} to ${nodeNames(receivers)}`
  })
  return `${nodeName(sent[0].from)} sent ${clauses.join(', and ')}.`
}
